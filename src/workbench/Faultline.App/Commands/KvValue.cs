using System.CommandLine;
using System.Text;
using Faultline.Workbench;

namespace Faultline.App.Commands;

/// <summary>An argument that can also be read from standard input, because the command line cannot hold every text.</summary>
internal sealed class KvValue
{
    private readonly Argument<string?> _argument;

    private readonly Option<bool> _isPiped;

    /// <summary>Adds the argument, as the last one, and its option <c>--stdin</c> to a command.</summary>
    public KvValue(Command command, string name, string description)
    {
        _argument = CommandArgument.ZeroOrOne(name, description);
        _isPiped = CommandOption.Switch("--stdin", $"Read the {name} from standard input, exactly as it is");
        command.Add(_argument);
        command.Add(_isPiped);
        command.Validators.Add(parsed =>
        {
            if (parsed.GetValue(_isPiped) == (parsed.GetValue(_argument) is not null))
                parsed.AddError($"give the {name} either as an argument or with --stdin");
        });
    }

    /// <summary>Gets the text.</summary>
    /// <exception cref="BadInputException">Standard input is too large, or not UTF-8.</exception>
    public string Of(ParseResult parsed)
    {
        if (parsed.GetValue(_argument) is { } text) return text;
        try
        {
            using var reader = new StreamReader(
                Console.OpenStandardInput(), new UTF8Encoding(false, throwOnInvalidBytes: true), detectEncodingFromByteOrderMarks: false);
            return InputLimits.ReadToEnd(reader, InputLimits.WrittenBytes);
        }
        catch (IOException error)
        {
            throw new BadInputException($"standard input cannot be read: {error.Message}", error);
        }
        catch (DecoderFallbackException error)
        {
            throw new BadInputException("standard input is not valid UTF-8: encode binary data, for example as base64", error);
        }
    }
}
