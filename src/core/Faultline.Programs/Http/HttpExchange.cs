namespace Faultline.Programs.Http;

/// <summary>A request and its response with their bodies, whether Faultline or a program has sent it.</summary>
/// <param name="Request">The request, as far as it has been written.</param>
/// <param name="Response">The response, as far as it has come.</param>
internal sealed record HttpExchange(HttpMessage Request, HttpMessage Response)
{
    /// <summary>The bytes that are kept of a body, unless somebody needs all of it.</summary>
    public const int UsualBody = 64 << 10;
}
