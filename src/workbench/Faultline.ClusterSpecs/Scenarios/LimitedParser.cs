using YamlDotNet.Core;
using YamlDotNet.Core.Events;
using NodeEvent = YamlDotNet.Core.Events.NodeEvent;

namespace Faultline.Workbench.Scenarios;

/// <summary>Parses YAML, and stops where it goes past the <see cref="InputLimits"/>.</summary>
/// <remarks>An alias counts as the value that it stands for, so readers may walk the result as a tree.</remarks>
/// <param name="text">The YAML.</param>
/// <param name="refuse">Creates the error for a place in the text.</param>
internal sealed class LimitedParser(string text, Func<Mark, string, Exception> refuse) : IParser
{
    private readonly Parser _parser = new(new StringReader(text));

    /// <summary>The sizes of the values that have an anchor and have ended.</summary>
    private readonly Dictionary<AnchorName, Size> _anchors = [];

    /// <summary>The open lists and mappings, each with the size of all that came before it.</summary>
    private readonly Stack<(NodeEvent Start, Size Before)> _open = [];

    /// <summary>The size so far. Its depth is the greatest since the innermost open collection began.</summary>
    private Size _size;

    public ParsingEvent? Current => _parser.Current;

    /// <summary>The end of the last thing that was valid.</summary>
    public Mark Reached { get; private set; } = Mark.Empty;

    public bool MoveNext()
    {
        if (!_parser.MoveNext()) return false;
        switch (Current)
        {
            case Scalar scalar:
                var size = new Size(1, scalar.Value.Length, 0);
                if (!scalar.Anchor.IsEmpty) _anchors[scalar.Anchor] = size;
                Add(size);
                break;
            case AnchorAlias alias:
                Add(_anchors.TryGetValue(alias.Value, out var named) ? named : throw refuse(
                    alias.Start,
                    $"*{alias.Value} needs a value &{alias.Value} that ends before it; quote it if it is text"));
                break;
            case NodeEvent start:
                _anchors.Remove(start.Anchor);
                _open.Push((start, _size));
                _size = _size with { Depth = 0 };
                Add(new Size(1, 0, 0));
                break;
            case SequenceEnd or MappingEnd:
                Close();
                break;
        }

        Reached = Current!.End;
        return true;
    }

    private void Close()
    {
        var (start, before) = _open.Pop();
        var size = new Size(_size.Values - before.Values, _size.Characters - before.Characters,
            _size.Depth - _open.Count);
        if (!start.Anchor.IsEmpty) _anchors[start.Anchor] = size;
        _size = _size with { Depth = Math.Max(_size.Depth, before.Depth) };
    }

    private void Add(Size size)
    {
        _size = new Size(
            _size.Values + size.Values, _size.Characters + size.Characters,
            Math.Max(_size.Depth, _open.Count + size.Depth));
        if (_size.Depth > InputLimits.FileDepth)
            throw refuse(Current!.Start,
                $"values are nested more than {InputLimits.FileDepth} levels deep: remove levels");
        var limit = _size.Values > InputLimits.FileValues ? Figures.Count(InputLimits.FileValues, "value")
            : _size.Characters > InputLimits.WrittenBytes ? Figures.Bytes(InputLimits.WrittenBytes)
            : null;
        if (limit is null) return;
        throw refuse(Current!.Start, Current is AnchorAlias
            ? $"aliases expand the file past the limit of {limit}: use fewer of them"
            : $"the file goes past the limit of {limit}: list fewer entries");
    }

    private readonly record struct Size(int Values, int Characters, int Depth);
}
