namespace Faultline.Programs.Tracing;

/// <summary>The rights and kinds of memory that the tracer maps (<c>mmap(2)</c>).</summary>
internal static class Mapping
{
    public const int ReadWrite = 3;
    public const int ReadExecute = 5;

    public const int PrivateAnonymous = 0x22;
    public const int PrivateFixedAnonymous = 0x32;
}
