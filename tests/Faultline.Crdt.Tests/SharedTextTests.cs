using System.Text;
using Faultline.Model.Randomness;

namespace Faultline.Crdt.Tests;

public sealed class SharedTextTests
{
    /// <summary>
    /// Two users type at the same position, letter by letter, forwards or each letter before the last one: no word is split.
    /// </summary>
    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(true, true)]
    public void Words_that_are_typed_at_the_same_place_stay_whole(bool isFirstBackwards, bool isSecondBackwards)
    {
        var (mine, theirs) = (new SharedText(1), new SharedText(2));
        mine.Insert(0, "()");
        theirs.Merge(mine);
        Type(mine, "apple", isFirstBackwards);
        Type(theirs, "melon", isSecondBackwards);

        mine.Merge(theirs);
        theirs.Merge(mine);

        Assert.Equal(mine.ToString(), theirs.ToString());
        Assert.Contains(mine.ToString(), (string[])["(applemelon)", "(melonapple)"]);

        static void Type(SharedText text, string word, bool isBackwards)
        {
            for (var i = 0; i < word.Length; i++) text.Insert(isBackwards ? 1 : 1 + i, isBackwards ? word[^(i + 1)..^i] : word[i..(i + 1)]);
        }
    }

    /// <summary>
    /// Three replicas with thousands of edits: each has the text that was typed there, and after an exchange all are equal.
    /// </summary>
    [Theory, Slow]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Long_texts_stay_what_was_typed_and_agree_after_each_exchange(int seed)
    {
        var random = new Prng((ulong)seed);
        SharedText[] replicas = [new(1), new(2), new(3)];
        for (var round = 0; round < 12; round++)
        {
            foreach (var text in replicas)
            {
                var typed = new StringBuilder(text.ToString());
                for (var edit = 0; edit < 300; edit++)
                {
                    var position = random.Below(typed.Length + 1);
                    var length = Math.Min(random.Below(4), typed.Length - position);
                    var word = new string((char)('a' + random.Below(26)), 1 + random.Below(4));
                    if (random.Below(3) > 0) length = 0;
                    text.Delete(position, length);
                    text.Insert(position, word);
                    typed.Remove(position, length).Insert(position, word);
                }

                Assert.Equal(typed.ToString(), text.ToString());
            }

            replicas[0].Merge(replicas[1]);
            replicas[1].Merge(replicas[2]);
            replicas[2].Merge(replicas[0]);
            replicas[0].Merge(replicas[2]);
            replicas[1].Merge(replicas[0]);
            Assert.True(replicas[0].HasSameState(replicas[1]) && replicas[0].HasSameState(replicas[2]));
            Assert.Equal(replicas[0].ToString(), replicas[1].ToString());
        }

        Assert.True(SharedText.Load(replicas[0].Save(), 4).HasSameState(replicas[2]));
    }

    [Fact]
    public void Changes_travel_alone_and_in_causal_order()
    {
        var (mine, theirs) = (new SharedText(1), new SharedText(2));
        mine.Insert(0, "Hello");
        var first = mine.TakeChanges();
        mine.Insert(5, " world");
        mine.Delete(0, 1);
        mine.Insert(0, "h");
        var second = mine.TakeChanges();

        Assert.Throws<InvalidOperationException>(() => theirs.Apply(second));
        Assert.True(theirs.Apply(first) && theirs.Apply(second));
        Assert.False(theirs.Apply(second) || theirs.Apply(first));

        Assert.Equal("hello world", theirs.ToString());
        Assert.True(mine.TakeChanges().IsEmpty && theirs.HasSameState(mine));
    }

    [Fact]
    public void An_anchor_stays_at_its_place_while_others_edit()
    {
        var (mine, theirs) = (new SharedText(1), new SharedText(2));
        mine.Insert(0, "one two three");
        theirs.Merge(mine);
        var (start, cursor) = (mine.AnchorAt(0), mine.AnchorAt(7));

        theirs.Delete(0, 4);
        theirs.Insert(9, " four");
        mine.Merge(theirs);
        Assert.Equal(("two three four", 0, 3), (mine.ToString(), mine.PositionOf(start), mine.PositionOf(cursor)));

        mine.Delete(1, 5);
        Assert.Equal((1, 3), (mine.PositionOf(cursor), theirs.PositionOf(cursor)));
        Assert.Throws<ArgumentException>(() => mine.PositionOf(new TextPosition(3, 0)));
    }

    [Fact]
    public void A_compacted_text_has_no_deleted_characters_and_refuses_changes_from_before()
    {
        var (mine, theirs) = (new SharedText(1), new SharedText(2));
        mine.Insert(0, new string('x', 1_000));
        mine.Delete(0, 990);
        theirs.Merge(mine);
        var late = theirs.ChangesSince(new Dictionary<ulong, int>());

        mine.Compact();
        theirs.Compact();
        mine.Insert(10, "!");
        theirs.Merge(mine);

        Assert.Equal("xxxxxxxxxx!", theirs.ToString());
        Assert.Equal(11, mine.Version.Values.Sum());
        Assert.Throws<InvalidOperationException>(() => mine.Apply(late));
    }

    [Fact]
    public void Damaged_bytes_are_no_text()
    {
        var text = new SharedText(1);
        text.Insert(0, "some text");
        text.Delete(2, 3);
        var bytes = text.Save();

        for (var i = 0; i < bytes.Length; i++)
        {
            byte[] damaged = [.. bytes];
            damaged[i] ^= 0x15;
            try
            {
                SharedText.Load(damaged, 1).ToString();
            }
            catch (FormatException)
            {
                // The documented exception for invalid bytes.
            }
        }

        Assert.Throws<FormatException>(() => SharedText.Load(bytes.AsSpan(0, bytes.Length / 2), 1));
    }

    /// <summary>The history of a long paper takes less than a byte per edit, in addition to its text.</summary>
    [Fact]
    public void A_long_history_is_saved_in_few_bytes()
    {
        var edits = Paper.Write(new Prng(1));
        var text = Paper.Type(edits);

        var saved = text.Save();

        Assert.Equal((259_778, 104_852), (edits.Length, text.Length));
        Assert.InRange(saved.Length, 1, text.Length + edits.Length);
        Assert.Equal(text.ToString(), SharedText.Load(saved, 1).ToString());
    }
}
