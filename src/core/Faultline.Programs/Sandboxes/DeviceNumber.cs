namespace Faultline.Programs.Sandboxes;

/// <summary>The number of a disk in its two halves, as <c>statx</c> has them.</summary>
/// <param name="Major">Its driver; 0 for a file system without a device.</param>
/// <param name="Minor">Its number among those of the driver.</param>
internal readonly record struct DeviceNumber(uint Major, uint Minor)
{
    /// <summary>Gets the number as <c>stat</c> has it.</summary>
    public ulong Joined => (Minor & 0xff) | ((ulong)Major << 8) | ((ulong)(Minor & ~0xffU) << 12);

    /// <summary>Splits a number of <c>stat</c>.</summary>
    public static DeviceNumber Of(ulong joined) =>
        new((uint)(joined >> 8) & 0xfff, (uint)((joined & 0xff) | (joined >> 20 << 8)));
}
