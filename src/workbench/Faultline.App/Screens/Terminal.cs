using Faultline.Workbench.Masking;

namespace Faultline.App.Screens;

/// <summary>The one way to the console. No secret gets through it, and no control character of a program.</summary>
internal static class Terminal
{
    /// <summary>The colour of labels, and of what matters less.</summary>
    public const ConsoleColor Grey = ConsoleColor.DarkGray;

    /// <summary>The colour of what makes a result say less than it seems to.</summary>
    public const ConsoleColor Warning = ConsoleColor.DarkYellow;

    /// <summary>Prints a text without ending the line, in colour if colours are supported.</summary>
    public static void Write(string text, ConsoleColor? color = null)
    {
        if (color is { } chosen) Console.ForegroundColor = chosen;
        Console.Out.Write(Safe(text));
        if (color is not null) Console.ResetColor();
    }

    /// <summary>Prints a line of any length.</summary>
    public static void Line(string text = "", ConsoleColor? color = null)
    {
        if (color is null)
        {
            Console.Out.WriteLine(Safe(text));
            return;
        }

        Write(text, color);
        Console.Out.WriteLine();
    }

    /// <summary>Prints a text in lines that fit the terminal.</summary>
    public static void Paragraph(string text, ConsoleColor? color = null)
    {
        foreach (var line in OutputWidth.Wrap(text, OutputWidth.Current)) Line(line, color);
    }

    /// <summary>Prints a line that scripts read, such as a value or JSON. Files and pipes get no escapes.</summary>
    public static void Data(string text) =>
        Console.Out.WriteLine(Console.IsOutputRedirected ? Mask.Json(text) : Printable.Lines(Mask.Json(text)));

    /// <summary>Prints a line on standard error.</summary>
    public static void Error(string text) => Console.Error.WriteLine(Safe(text));

    /// <summary>Replaces the current line of standard error. An empty text clears it.</summary>
    /// <param name="text">The new line. It is cut to fit, because only one row can be replaced.</param>
    /// <param name="covered">The length of the line that is there.</param>
    /// <returns>The length of the new line.</returns>
    public static int Status(string text, int covered)
    {
        var line = Printable.Line(Mask.Text(text));
        line = line[..Math.Min(line.Length, OutputWidth.Current - 1)];
        Console.Error.Write($"\r{line.PadRight(covered)}{(line.Length == 0 ? "\r" : "")}");
        return line.Length;
    }

    private static string Safe(string text) => Printable.Lines(Mask.Text(text));
}
