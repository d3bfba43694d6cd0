using System.Text;
using Faultline.Programs.Http;

namespace Faultline.Programs.Outside;

/// <summary>Reads the requests of HTTP/1 on a connection, and sends a response to each.</summary>
internal sealed class ServedHttp(Channel channel, Func<HttpMessage, ServedHttp, HttpResponse> respond)
    : ServedConnection(channel)
{
    private HttpMessage _request = HttpMessage.Request(HttpExchange.UsualBody);

    /// <summary>Continues a response that is a stream.</summary>
    public void SendChunk(string text)
    {
        Channel.Write(Encoding.UTF8.GetBytes($"{Encoding.UTF8.GetByteCount(text):x}\r\n{text}\r\n"));
        Proceed();
    }

    protected override void Take(ReadOnlySpan<byte> data)
    {
        while (!data.IsEmpty && !IsEnding)
        {
            var hadHead = _request.HasHead;
            data = data[_request.Take(data)..];
            if (_request.IsForeign) Send(new HttpResponse(400));
            else if (_request.HasEnded) Send(respond(_request, this));
            else if (!hadHead && _request.HasHead && _request["Expect"] is not null)
                Channel.Write("HTTP/1.1 100 Continue\r\n\r\n"u8.ToArray());
        }
    }

    private void Send(HttpResponse response)
    {
        IsEnding = (_request.IsLast || _request.IsForeign) && !response.IsStream;
        if (IsEnding) response = response.WithDefault("Connection", "close");
        Channel.Write(response.ToBytes(_request.Method));
        _request = HttpMessage.Request(HttpExchange.UsualBody);
    }
}
