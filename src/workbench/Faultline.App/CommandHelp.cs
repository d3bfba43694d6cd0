using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;
using System.Text.RegularExpressions;

namespace Faultline.App;

/// <summary>Help that writes each default once and in one way, whether the library or a description names it.</summary>
internal sealed partial class CommandHelp(SynchronousCommandLineAction usual) : SynchronousCommandLineAction
{
    /// <summary>Whoever asks for help need not give the rest.</summary>
    public override bool ClearsParseErrors => true;

    /// <summary>Changes the help of a program and of its commands.</summary>
    public static void AddTo(Command root)
    {
        var option = root.Options.OfType<HelpOption>().Single();
        option.Action = new CommandHelp((SynchronousCommandLineAction)option.Action!);
    }

    public override int Invoke(ParseResult parseResult)
    {
        var configuration = parseResult.InvocationConfiguration;
        var output = configuration.Output;
        using var help = new StringWriter();
        configuration.Output = help;
        var code = usual.Invoke(parseResult);
        configuration.Output = output;
        output.Write(Default().Replace(help.ToString(), "(default: $1)"));
        return code;
    }

    [GeneratedRegex(@"(?:\(default: [^)]*\)\s+)?\[default: ([^\]]*)\]")]
    private static partial Regex Default();
}
