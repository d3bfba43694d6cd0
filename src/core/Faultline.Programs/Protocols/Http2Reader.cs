using System.Globalization;
using System.Text;
using Faultline.Programs.Http;

namespace Faultline.Programs.Protocols;

/// <summary>Reads HTTP/2 (RFC 9113), and so gRPC. A call is a stream.</summary>
/// <param name="conversation">Takes the calls.</param>
internal sealed class Http2Reader(Conversation conversation) : ProtocolReader
{
    private const int Preface = 24, Header = 9;
    private const int Data = 0, Headers = 1, Reset = 3, PushPromise = 5, Continuation = 9;
    private const int EndsStream = 1, EndsHeaders = 4, IsPadded = 8, HasPriority = 32;

    private static readonly string[] Frames =
        ["data", "headers", "priority", "reset stream", "settings", "push", "ping", "go away", "window update"];

    private readonly Dictionary<long, RemoteCall> _waiting = [];
    private readonly HeaderBlock _request = new();
    private readonly HeaderBlock _response = new();

    public override int Remembered => _waiting.Count + _request.Messages.Count + _response.Messages.Count;

    public override long ReadRequest(ReadOnlySpan<byte> bytes) =>
        conversation.Requests.Position == 0 ? Preface : ReadFrame(bytes, conversation.Requests, _request);

    public override long ReadResponse(ReadOnlySpan<byte> bytes) => ReadFrame(bytes, conversation.Responses, _response);

    private long ReadFrame(ReadOnlySpan<byte> bytes, Direction from, HeaderBlock block)
    {
        if (bytes.Length < Header) return More;
        var frame = new Fields(bytes);
        var (size, type, flags) = (frame.BigEndian(3), frame.Byte(), frame.Byte());
        var stream = frame.BigEndian(4) & int.MaxValue;
        if (type is not (Headers or PushPromise or Continuation))
        {
            if (type == Reset) Forget(stream);
            if (type == Data && block.Messages.ContainsKey(stream) && Header + size <= Direction.Window)
            {
                if (frame.Rest.Length < size) return More;
                frame = new Fields(frame.Take(size));
                var unused = (flags & IsPadded) != 0 ? frame.Byte() : 0;
                block.AddContent(stream, frame.Take(frame.Rest.Length - unused), isLast: (flags & EndsStream) != 0);
            }
            else if (type == Data && block.Messages.Remove(stream, out var message))
            {
                message.Cut();
            }

            if (type < Frames.Length) from.Mark(Frames[type], isSetup: type is not (Data or Reset));
            return Header + size;
        }

        if (frame.Rest.Length < size) return More;
        frame = new Fields(frame.Take(size));
        if (type != Continuation)
        {
            (block.Bytes, block.Start) = ([], from.Position);
            block.IsLast = type == Headers && (flags & EndsStream) != 0;
        }

        var padding = type != Continuation && (flags & IsPadded) != 0 ? frame.Byte() : 0;
        frame.Take(type == PushPromise ? 4 : type == Headers && (flags & HasPriority) != 0 ? 5 : 0);
        block.Bytes = [.. block.Bytes, .. frame.Take(frame.Rest.Length - padding)];
        if (block.Bytes.Length > Direction.Window) return Unreadable;
        if ((flags & EndsHeaders) == 0) return Header + size;
        if (block.Table.Decode(block.Bytes) is not { } headers) return Unreadable;
        block.Bytes = [];
        var isCall = block == _request ? TryRequest(stream, headers) : TryRespond(stream, headers);
        if (!isCall) from.Mark(Frames[Headers]);
        if (block.IsLast) block.AddContent(stream, [], isLast: true);
        return Header + size;
    }

    private bool TryRequest(long stream, Dictionary<string, string> headers)
    {
        if (!headers.TryGetValue(":method", out var method)) return false;
        var path = headers.GetValueOrDefault(":path", "");
        var type = headers.GetValueOrDefault("content-type", "");
        var isGrpc = type.StartsWith("application/grpc", StringComparison.Ordinal);
        var caption = isGrpc
            ? Names.Caption(path, path, isSetup: path.StartsWith("/grpc.health.", StringComparison.Ordinal))
            : Names.Caption(Names.OfHttp(method, path), $"{method} {path}");

        // Only the requests of a test are recorded.
        HttpExchange? exchange = null;
        if (conversation.IsOfClient && !isGrpc)
        {
            exchange = new(
                HttpMessage.Request(HttpExchange.UsualBody), HttpMessage.ResponseTo(method, HttpExchange.UsualBody));
            _request.Begin(stream, exchange.Request, $"{method} {path} HTTP/1.1", headers);
        }

        _waiting[stream] = conversation.Request(caption, http: exchange);
        if (Http1Reader.IsRead(method)) _waiting[stream].Access = DataAccess.Reads;
        return true;
    }

    private bool TryRespond(long stream, Dictionary<string, string> headers)
    {
        if (!int.TryParse(headers.GetValueOrDefault(":status"), CultureInfo.InvariantCulture, out var status)
            || status < 200 || !_waiting.Remove(stream, out var call))
            return false;
        if (call.Http is { } exchange)
            _response.Begin(stream, exchange.Response, FormattableString.Invariant($"HTTP/1.1 {status}"), headers);
        conversation.Respond(call, status, _response.Start);
        return true;
    }

    private void Forget(long stream)
    {
        _waiting.Remove(stream);
        _request.Messages.Remove(stream);
        _response.Messages.Remove(stream);
    }

    /// <summary>The headers that one side is sending, which can take several frames.</summary>
    private sealed class HeaderBlock
    {
        public Hpack Table { get; } = new();

        public byte[] Bytes { get; set; } = [];

        /// <summary>Gets or sets the position of its first frame.</summary>
        public long Start { get; set; }

        /// <summary>Gets or sets whether no content follows it.</summary>
        public bool IsLast { get; set; }

        /// <summary>Gets the unfinished messages of this side by their streams, as chunked HTTP/1.</summary>
        public Dictionary<long, HttpMessage> Messages { get; } = [];

        public void Begin(long stream, HttpMessage message, string firstLine, Dictionary<string, string> headers)
        {
            var head = new StringBuilder($"{firstLine}\r\n");
            foreach (var (name, values) in headers.OrderBy(static header => header.Key, StringComparer.Ordinal))
            {
                if (name is "content-length" or ([':', ..] and not ":authority")) continue;
                foreach (var value in values.Split('\n'))
                    head.Append(name == ":authority" ? "host" : name).Append(": ").Append(value).Append("\r\n");
            }

            message.Add(Encoding.Latin1.GetBytes($"{head}transfer-encoding: chunked\r\n\r\n"));
            Messages[stream] = message;
        }

        public void AddContent(long stream, ReadOnlySpan<byte> content, bool isLast)
        {
            if (!Messages.TryGetValue(stream, out var message)) return;
            if (!content.IsEmpty)
                message.Add([.. Encoding.ASCII.GetBytes($"{content.Length:x}\r\n"), .. content, .. "\r\n"u8]);
            if (!isLast) return;
            message.Add("0\r\n\r\n"u8);
            Messages.Remove(stream);
        }
    }
}
