using System.Runtime.InteropServices;
using System.Text;
using System.Text.Unicode;

namespace Faultline.Workbench.Files;

/// <summary>Reads text files named by users, in UTF-8 or, with a byte-order mark, UTF-16.</summary>
public static class InputFile
{
    /// <summary>Reads a text file of at most <see cref="InputLimits.WrittenBytes"/>.</summary>
    /// <param name="path">The file.</param>
    /// <returns>The text.</returns>
    /// <exception cref="BadInputException">The file cannot be read, is too large or has another encoding.</exception>
    public static string ReadText(string path) => ReadText(path, InputLimits.WrittenBytes);

    /// <summary>Reads a file that Faultline has written, of at most <see cref="InputLimits.RecordedBytes"/>.</summary>
    /// <param name="path">The file.</param>
    /// <param name="parse">Parses its text.</param>
    /// <returns>Its content.</returns>
    /// <exception cref="BadInputException">The file cannot be read, is too large or has another encoding.</exception>
    public static T ReadRecorded<T>(string path, Func<string, T> parse) =>
        WithinMemory(path, () => parse(ReadText(path, InputLimits.RecordedBytes)));

    /// <summary>Does work whose memory grows with a file, which may be within its limits and still not fit.</summary>
    /// <param name="path">The file.</param>
    /// <param name="work">The work. It must leave nothing half changed that outlives it.</param>
    /// <returns>Its result.</returns>
    /// <exception cref="BadInputException">There is not enough memory.</exception>
    public static T WithinMemory<T>(string path, Func<T> work)
    {
        ArgumentNullException.ThrowIfNull(work);
        try
        {
            return work();
        }
        catch (Exception error)
            when (error is not BadInputException && error.GetBaseException() is OutOfMemoryException)
        {
            var memory = Figures.Bytes(GC.GetGCMemoryInfo().TotalAvailableMemoryBytes);
            throw new BadInputException(
                $"{path} needs more than the {memory} of memory that are available: "
                + "give a smaller file, or more memory",
                error);
        }
    }

    /// <summary>Reads a binary file of 16-bit numbers.</summary>
    internal static ushort[] ReadNumbers(string path, int maxBytes) => WithinMemory(path, () => Try(path, path =>
    {
        using var file = File.OpenRead(path);
        InputLimits.CheckSize(file.Length, maxBytes);
        var numbers = new ushort[file.Length / sizeof(ushort)];
        file.ReadExactly(MemoryMarshal.AsBytes(numbers.AsSpan()));
        return numbers;
    }));

    /// <summary>Opens a text file of any size.</summary>
    /// <param name="path">The file.</param>
    /// <returns>The reader; dispose it after use. Reading throws <see cref="BadInputException"/> if the encoding is invalid.</returns>
    /// <exception cref="BadInputException">The file cannot be read or has another encoding.</exception>
    public static StreamReader OpenText(string path) => Try(path, Decode);

    private static string ReadText(string path, int maxBytes) => Try(path, path =>
    {
        using var text = Decode(path);
        return InputLimits.ReadToEnd(text, maxBytes);
    });

    private static StreamReader Decode(string path)
    {
        var file = File.OpenRead(path);
        if (file.CanSeek && ObstacleIn(file) is { } obstacle)
        {
            file.Dispose();
            throw new BadInputException($"{path} {obstacle}");
        }

        var strict = Encoding.GetEncoding(Encoding.UTF8.CodePage, EncoderFallback.ReplacementFallback, new Refusal(path));
        return new StreamReader(file, strict, detectEncodingFromByteOrderMarks: true);
    }

    /// <summary>Says why the first bytes of a file are no text that can be read; null if they may be.</summary>
    private static string? ObstacleIn(FileStream file)
    {
        Span<byte> start = stackalloc byte[4];
        var count = file.ReadAtLeast(start, start.Length, throwOnEndOfStream: false);
        file.Position = 0;
        return start[..count] switch
        {
            [0x1F, 0x8B, ..] => "is compressed with gzip: unpack it first",
            [(byte)'P', (byte)'K', 3, 4] => "is a ZIP archive: unpack it, and give the file in it",

            // All supported formats begin with an ASCII character, which contains a zero byte in UTF-16.
            [0, ..] or [_, 0, ..] => "is UTF-16 without a byte-order mark: save it as UTF-8",
            _ => null,
        };
    }

    /// <summary>Opens a binary file.</summary>
    /// <param name="path">The file.</param>
    /// <returns>The stream; dispose it after use.</returns>
    /// <exception cref="BadInputException">The file cannot be read.</exception>
    public static FileStream Open(string path) => Try(path, File.OpenRead);

    private static T Try<T>(string path, Func<string, T> read)
    {
        try
        {
            return read(path);
        }
        catch (Exception error) when (error is FileNotFoundException or DirectoryNotFoundException)
        {
            throw new BadInputException($"there is no file {path}", error);
        }
        catch (UnauthorizedAccessException error) when (Directory.Exists(path))
        {
            throw new BadInputException($"{path} is a directory: give a file", error);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException or NotSupportedException)
        {
            throw new BadInputException($"{path} cannot be read: {error.Message.TrimEnd('.')}", error);
        }
    }

    /// <summary>Refuses bytes that are not UTF-8, and says where the first of them stand.</summary>
    private sealed class Refusal(string path) : DecoderFallback
    {
        public override int MaxCharCount => 0;

        public override DecoderFallbackBuffer CreateFallbackBuffer() => new Buffer(path);

        private sealed class Buffer(string path) : DecoderFallbackBuffer
        {
            public override int Remaining => 0;

            public override bool Fallback(byte[] bytesUnknown, int index)
            {
                var number = 0;
                foreach (var line in File.ReadLines(path, Encoding.Latin1))
                {
                    number++;
                    if (!Utf8.IsValid(Encoding.Latin1.GetBytes(line))) break;
                }

                throw new BadInputException(
                    $"{path}, line {number}: the byte {bytesUnknown[0]:X2} is not UTF-8, but as in Windows-1252 or Latin-1: "
                    + "save the file as UTF-8");
            }

            public override char GetNextChar() => '\0';

            public override bool MovePrevious() => false;
        }
    }
}
