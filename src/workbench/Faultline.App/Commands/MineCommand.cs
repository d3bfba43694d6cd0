using System.Buffers;
using System.CommandLine;
using System.Globalization;
using Faultline.App.Screens;
using Faultline.Systems.Bitcoin.Headers;
using Faultline.Systems.BlockChain;
using Faultline.Workbench;
using Faultline.Workbench.Mining;

namespace Faultline.App.Commands;

/// <summary><c>faultline mine</c>: real proof of work on a header.</summary>
internal static class MineCommand
{
    public const string Help = "Mine a block header on all cores and report the hash rate.";

    private const int MaxZeros = 224;

    private static readonly SearchValues<char> HexDigits = SearchValues.Create("0123456789abcdefABCDEF");

    public static Command Create()
    {
        var header = CommandOption.Create<string?>("--header", "HEX",
            "Block header, 80 bytes in hexadecimal; the search starts at its nonce "
                + "(default: Bitcoin's first block, from nonce 0)");
        var bits = CommandOption.Create<string?>("--bits", "HEX", "Target in compact form, such as 1d00ffff (default: the header's)");
        var zeros = CommandOption.Create<int?>("--zeros", "N", "Target as the number of leading zero bits of the hash");
        var duration = CommandOption.Create<string?>("--for", "TIME", "Time limit, such as 10s (default: until a block is found)");
        var threads = CommandOption.Create<int>(
            "--threads", "N", "Number of threads; the result does not depend on it (default: one per core)", Environment.ProcessorCount);
        var command = new Command("mine", Help)
        {
            header, bits, zeros, duration, threads,
        };
        command.SetAction((parsed, cancellation) =>
        {
            var request = new MiningRequest(WithBits(HeaderOf(parsed.GetValue(header)), parsed.GetValue(bits), parsed.GetValue(zeros)))
            {
                Threads = OptionValues.Number(parsed.GetValue(threads), 1, 1024, threads.Name),
                TimeLimit = OptionValues.TimeLimit(parsed, duration),
            };
            return Task.FromResult(Mine(request, cancellation));
        });
        return command;
    }

    private static int Mine(MiningRequest request, CancellationToken cancellation)
    {
        MineScreen.ShowRequest(request.Header);
        var needed = Target.Work(request.Header.Bits).ToDouble();
        var report = ProgressLine.During(
            line => Miner.Run(request with { Progress = (hashes, elapsed) => line.Show(hashes, needed, elapsed) }, cancellation));
        MineScreen.Show(report);
        if (report.HasSpeed) MineScreen.Show(SideBySide.Measure(request.Header, request.Threads));
        return report.Found is null ? ExitCode.Undecided : ExitCode.Held;
    }

    private static BlockHeader HeaderOf(string? hex)
    {
        if (hex is null) return NetworkParameters.Mainnet.Genesis with { Nonce = 0 };
        if (hex.Length != 2 * BlockHeader.Size)
            throw new BadInputException($"--header cannot have {hex.Length} digits: write {2 * BlockHeader.Size} hexadecimal digits");
        var wrong = hex.AsSpan().IndexOfAnyExcept(HexDigits);
        return wrong < 0
            ? BlockHeader.From(Convert.FromHexString(hex))
            : throw new BadInputException($"--header has \"{hex[wrong]}\" at place {wrong + 1}, which is not a hexadecimal digit");
    }

    private static BlockHeader WithBits(BlockHeader header, string? bits, int? zeros)
    {
        if (bits is not null && zeros is not null)
            throw new BadInputException("--bits and --zeros cannot be combined: both set the target");
        if (zeros is { } count)
            return header with { Bits = CompactBits.Encode(UInt256.MaxValue >> OptionValues.Number(count, 0, MaxZeros, "--zeros")) };

        var stated = header.Bits;
        if (bits is not null && !uint.TryParse(bits, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out stated))
            throw new BadInputException($"--bits cannot be \"{bits}\": write up to 8 hexadecimal digits, such as 1d00ffff");
        if (Target.TryOf(stated, UInt256.MaxValue, out _)) return header with { Bits = stated };
        var whose = bits is null ? "the header's bits" : "--bits";
        throw new BadInputException($"{whose} cannot be {stated:x8}: that is not a valid target, but negative, zero or more than 256 bits");
    }
}
