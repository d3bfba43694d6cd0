using System.Globalization;
using System.Net;
using System.Threading.Channels;
using Faultline.Internet.Offload.Devices;
using Faultline.Model.Operations;
using Faultline.Runtime.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Faultline.Serving.Offload;

/// <summary>Takes sound files over HTTP, gives each to a device that is free, and answers with the words.</summary>
internal sealed class SpeechPage : IDisposable
{
    private const int MaxBytes = 10 << 20;

    private readonly WebApplication _app;
    private readonly Channel<(NodeId Node, SpeechSockets Sockets)> _free = Channel.CreateUnbounded<(NodeId, SpeechSockets)>();

    /// <summary>Starts to listen.</summary>
    /// <exception cref="Runtime.SetupException">The port is in use, or the address is not one of this machine.</exception>
    public SpeechPage(IPEndPoint address, (NodeId Node, SpeechSockets Sockets)[] devices)
    {
        foreach (var device in devices) _free.Writer.TryWrite(device);
        _app = HttpHost.Create(address, static limits => limits.MaxRequestBodySize = MaxBytes);
        Address = new IPEndPoint(address.Address, HttpHost.StartAsync(_app, address, AnswerAsync).GetAwaiter().GetResult().Port);
    }

    /// <summary>The listening address.</summary>
    public IPEndPoint Address { get; }

    public void Dispose() => _app.DisposeAsync().AsTask().GetAwaiter().GetResult();

    private async Task AnswerAsync(HttpContext context)
    {
        var (status, words) = await HandleAsync(context).ConfigureAwait(false);
        context.Response.StatusCode = status;
        context.Response.ContentType = "text/plain; charset=utf-8";
        await context.Response.WriteAsync(words + "\n").ConfigureAwait(false);
    }

    private async Task<(int Status, string Words)> HandleAsync(HttpContext context)
    {
        if (!HttpMethods.IsPost(context.Request.Method)) return (StatusCodes.Status405MethodNotAllowed, "send a WAV file with POST");
        using var memory = new ConnectionMemory();
        if (!memory.TryAdd(Math.Min(context.Request.ContentLength ?? MaxBytes, MaxBytes)))
            return (StatusCodes.Status503ServiceUnavailable, "too many files are being sent: try again later");

        using var file = new MemoryStream();
        try
        {
            await context.Request.Body.CopyToAsync(file, context.RequestAborted).ConfigureAwait(false);
        }
        catch (BadHttpRequestException error) when (error.StatusCode == StatusCodes.Status413PayloadTooLarge)
        {
            var most = (MaxBytes >> 20).ToString(CultureInfo.InvariantCulture);
            return (error.StatusCode, $"this file has more than {most} MB: send a shorter one");
        }

        if (WavFile.TryRead(file.GetBuffer().AsSpan(0, (int)file.Length), out var sound) is { } objection)
            return (StatusCodes.Status400BadRequest, objection);

        var ending = await RecognizeAsync(sound, context.RequestAborted).ConfigureAwait(false);
        if (ending.Result is not RecognizedSpeech speech) return (StatusCodes.Status504GatewayTimeout, ending.Reason ?? "no text");
        context.Response.Headers["Recognized-By"] = speech.Place;
        return (StatusCodes.Status200OK, speech.Text);
    }

    private async Task<Ending> RecognizeAsync(byte[] sound, CancellationToken cancellation)
    {
        var device = await _free.Reader.ReadAsync(cancellation).ConfigureAwait(false);
        try
        {
            var ended = new TaskCompletionSource<Ending>(TaskCreationOptions.RunContinuationsAsynchronously);
            device.Sockets.Loop!.Request(device.Node, new PendingRequest(new RecognizeSound(sound), null, ended.SetResult));
            return await ended.Task.ConfigureAwait(false);
        }
        finally
        {
            _free.Writer.TryWrite(device);
        }
    }
}
