using System.Text;

namespace Faultline.Diagrams.Charts;

/// <summary>Many shapes in one path, so that a chart of thousands of values stays a handful of elements.</summary>
public sealed class SvgPath
{
    private readonly StringBuilder _commands = new();

    /// <summary>Whether nothing was drawn.</summary>
    public bool IsEmpty => _commands.Length == 0;

    /// <summary>Adds a rectangle.</summary>
    public SvgPath Rectangle(double left, double top, double right, double bottom)
    {
        _commands.Append('M').Append(Svg.N(left)).Append(' ').Append(Svg.N(bottom))
            .Append('V').Append(Svg.N(top)).Append('H').Append(Svg.N(right)).Append('V').Append(Svg.N(bottom)).Append('Z');
        return this;
    }

    /// <summary>Lifts the pen and sets it down elsewhere.</summary>
    public SvgPath MoveTo(double x, double y)
    {
        _commands.Append('M').Append(Svg.N(x)).Append(' ').Append(Svg.N(y));
        return this;
    }

    /// <summary>Draws a line from where the pen is.</summary>
    public SvgPath LineTo(double x, double y)
    {
        _commands.Append('L').Append(Svg.N(x)).Append(' ').Append(Svg.N(y));
        return this;
    }

    public override string ToString() => _commands.ToString();
}
