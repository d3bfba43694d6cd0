using Faultline.Programs.Http;

namespace Faultline.Programs.BuiltIn;

/// <summary>Requests a URL, and exits with 0 if the response is a success.</summary>
/// <param name="Url">The URL.</param>
internal sealed record ReadyCheck(Uri Url) : BuiltInProgram
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    public override void Start(BuiltInProcess process) =>
        new HttpSender(process, Timeout).Send(new HttpRequest("GET", Url), reply =>
        {
            var error = reply.Error
                ?? (reply.Status < 300 ? null : $"HTTP {reply.Status} {Reply.Cut(reply.Text.Trim())}");
            if (error is not null) process.Print(error, isError: true);
            process.Exit(error is null ? 0 : 1);
        });
}
