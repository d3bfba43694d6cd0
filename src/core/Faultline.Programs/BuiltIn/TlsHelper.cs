using System.Text;
using System.Text.Json.Nodes;
using Faultline.Programs.Files;
using Faultline.Programs.Http;
using Faultline.Programs.Lines;

namespace Faultline.Programs.BuiltIn;

/// <summary>Lets <c>systems/https.py</c> send requests over TLS. It takes a line of JSON, and prints one.</summary>
/// <remarks>
/// The TLS of .NET draws real random numbers and reads the real clock, so no run with it would repeat.
/// </remarks>
/// <param name="process">The program that needs it.</param>
internal sealed class TlsHelper(BuiltInProcess process)
{
    private Pipe? _input;
    private Action<Reply>? _waiting;

    public void Send(HttpRequest request, TimeSpan timeout, Action<Reply> done)
    {
        _waiting = done;
        var line = new JsonObject
        {
            ["host"] = request.Url.DnsSafeHost,
            ["port"] = request.Url.Port,
            ["method"] = request.Method,
            ["request"] = Convert.ToBase64String(request.ToBytes()),
            ["timeout"] = timeout.TotalSeconds,
        };
        (_input ??= Start()).Add(Encoding.UTF8.GetBytes(line.ToJsonString() + '\n'));
    }

    private Pipe Start()
    {
        var (input, output, errors) = (new Pipe { IsFed = true }, new LineBuffer(int.MaxValue), new StringBuilder());
        var program = process.Program with
        {
            Name = "python3",
            Arguments = ["-S", Path.Combine(process.Program.ScriptFolder!, "https.py")],
            BuiltIn = null,
        };
        var helper = process.Commands.Start(
            program, new PipeEnd(process.Host.Machine, input, O_RDONLY).Attach(),
            content => output.Add(content.Span, line => Finish(Read(line))),
            content => errors.Append(Encoding.UTF8.GetString(content.Span)));
        process.Ending += () => process.Commands.Kill(helper);
        helper.Ended = () => process.Soon(() => throw new ProgramException(
            $"{process.Host.Name} cannot use HTTPS, which needs Python 3 with `ssl`: {Reply.LastLine($"{errors}")}"));
        return input;
    }

    private static Reply Read(string line)
    {
        var reply = JsonNode.Parse(line)!;
        return (string?)reply["error"] is { } error
            ? Reply.Failure(error, isUnsent: !(bool)reply["sent"]!)
            : new Reply((string)reply["text"]!)
            {
                Status = (int)reply["status"]!,
                Location = (string?)reply["location"],
            };
    }

    private void Finish(Reply reply) => process.Soon(() => _waiting!(reply));
}
