using System.Net;
using System.Net.Sockets;
using Faultline.Internet.Mail;
using Faultline.Internet.Mail.Wire;

namespace Faultline.Serving.Mail;

/// <summary>The connection of an SMTP client to a node. Its lines become parts of messages, and each answer becomes lines again.</summary>
/// <param name="id">The number of the connection.</param>
/// <param name="socket">The connection.</param>
/// <param name="address">The client's address.</param>
/// <param name="settings">The options, with the timeout of an idle connection.</param>
/// <param name="deliver">Takes messages for the node.</param>
internal sealed class SmtpCaller(long id, Socket socket, IPAddress address, MailSettings settings, Action<SmtpMessage> deliver)
    : IDisposable
{
    private readonly TextConnection _connection = new(socket, Internet.Mail.Servers.ServerSession.MaxBytes);
    private volatile TaskCompletionSource<SmtpMessage> _answer = new();
    private int _turn;

    /// <summary>Takes the node's answer.</summary>
    public void Answer(SmtpMessage answer) => _answer.TrySetResult(answer);

    public async Task ServeAsync()
    {
        try
        {
            for (var answer = await AskAsync(new SmtpRequest(id, 0) { Client = address }).ConfigureAwait(false); ;)
            {
                if (await SayAsync(answer).ConfigureAwait(false)) return;
                var isReceiving = answer is SmtpAnswer { Replies: [.., { Code: 354 }] };
                var next = isReceiving ? await ReadMailAsync().ConfigureAwait(false) : await ReadCommandsAsync().ConfigureAwait(false);
                if (next is null) return;
                answer = await AskAsync(next).ConfigureAwait(false);
                if (isReceiving && next is SmtpRequest)
                    answer = new SmtpReceipt(id, _turn, new SmtpReply(552, "5.3.4 The mail is too large"));
            }
        }
        catch (OperationCanceledException)
        {
            await _connection.EndAsync("421 4.4.2 You were silent for too long").ConfigureAwait(false);
        }
        catch (Exception error) when (error is NoMemoryException or TimeoutException)
        {
            await _connection.EndAsync("421 4.3.2 The server cannot handle this now: try again later").ConfigureAwait(false);
        }
        finally
        {
            deliver(new SmtpClosed(id, _turn + 1));
        }
    }

    public void Dispose() => _connection.Dispose();

    private Task<SmtpMessage> AskAsync(SmtpMessage message)
    {
        _turn = message.Number;
        _answer = new TaskCompletionSource<SmtpMessage>(TaskCreationOptions.RunContinuationsAsynchronously);
        deliver(message);
        return _answer.Task.WaitAsync(settings.LongestStep);
    }

    /// <returns>Whether the connection ends with this answer.</returns>
    private async ValueTask<bool> SayAsync(SmtpMessage answer)
    {
        SmtpReply[] replies = answer is SmtpAnswer { Replies: var several } ? several
            : answer is SmtpReceipt receipt ? [receipt.Reply] : [];
        foreach (var reply in replies) _connection.Write(reply);
        await _connection.SendAsync(settings.Timeout).ConfigureAwait(false);
        return replies is [] or [.., { Code: 221 or 421 }];
    }

    /// <summary>Reads the commands that the client sends at once; it has to wait for the answer to DATA.</summary>
    private async ValueTask<SmtpMessage?> ReadCommandsAsync()
    {
        var commands = new List<SmtpCommand>();
        while (true)
        {
            while (commands is not [.., { Verb: SmtpVerb.Data or SmtpVerb.Quit }]
                && _connection.Input.TryReadLine(out var line, out var problem))
            {
                commands.Add(problem switch
                {
                    LineProblem.TooLong => SmtpCommand.Refused(new SmtpReply(500, "5.5.2 The line is too long")),
                    LineProblem.BareLf => SmtpCommand.Refused(new SmtpReply(500, "5.5.2 Lines end with CRLF, not with LF alone")),
                    _ => SmtpCommand.Parse(line),
                });
            }

            if (commands.Count > 0) return new SmtpRequest(id, _turn + 1, [.. commands]);
            if (!await _connection.ReceiveAsync(settings.Timeout).ConfigureAwait(false)) return null;
        }
    }

    /// <summary>Reads a mail. If it is too large, the node gets none.</summary>
    private async ValueTask<SmtpMessage?> ReadMailAsync()
    {
        byte[]? content;
        while (!_connection.Input.TryReadContent(out content))
            if (!await _connection.ReceiveAsync(settings.Timeout).ConfigureAwait(false))
                return null;
        return content is null ? new SmtpRequest(id, _turn + 1, SmtpCommand.Parse("RSET")) : new SmtpContent(id, _turn + 1, content);
    }
}
