using System.IO.Compression;
using Faultline.Workbench.References;

namespace Faultline.Workbench.Tests.References;

/// <summary>Reads a database that SQLite has written, with pages of 512 bytes.</summary>
public sealed class SqliteFileTests
{
    /// <summary>It has two items, one with 1,200 letters, 150 rows in "many", and a table without rowid.</summary>
    private static readonly byte[] Database = Unpack("""
        eNrt101sFGUYB/DnP7vdD2wBhbqgoK8VZVdXpIB8CNW2sIhY5WtVFLAM3Skdu7PbbmftVvHjTTxo4oEYDx48ePDgwUMPHDhw6IEDB0ww6YED
        B0yIIbEHEjFplKD/Z9QIFz2YHrD7bH7vzs7M7uz+n9n5OLCvzw89M1itBW5o1osjjiPdxohIgtLyd8UofstryL9XQtYMoA2zfON3gh34Fss5
        MZe1M57IZDIIQvdY2Rtx/dpYNLRs31/oKRZMsae3r2CiWSbrmpGaH7i1CTPsTeTMuB8OVeuhqVXH/VIulsi0t2NT9DmBW5lQ8ds+ReeYbCVn
        E0jqNu1wtDLzDMaiwblt9Y5oXofJ+iXjV0LvuFe7dft5cygc8kzFDbwjJvQaoSl5g269HJpsZy6vaw5waT3wOJHdkjfrOLNe8UfrnslGC3O5
        nJPIdGUgfqXkNcZGy9xgv1sPq9Hr/mjz/Z3Rk/YypXG1kYO8YAOHZv3zzpzi7u/cnP64K9kinwbJxh1e+pMWRP2fEczgp2aH/+f7b8zBzelU
        ayyJqT8P5NyReSDHrzqd/uOpWfOnUkX9//Ok36z5W3f8eaxZ/+kaQJopzL/66wJAr/+LMim4gVlcxzVeB17FFVzGJVzENC7gPM7hLKZwBqdx
        CpP4Bl/jK3yJL/A5PsNJfIKP8CE+wAk0EGIEZQyhhKM4jIMoYi/6sIv3fd3Yhs28x1iLPLJYBYMVWIalWIxWpBDnreQNmZXrck1m5Kpckcty
        SS7KtFyQ83JOzsqUnJHTckomnaKTdg7QftpHe2kPvUQvUh+9QLvpedpFz9FOKtAO2k691EPd9Cw9Q120jbbS07SFNtMm2khP0QZaT+uok9bS
        k7SGnqA8PU6PUY6ytJoepUdoFT1MHfQQGXqQHqCVtILup/toOS2jDN1L7bSUltA9dDctpkW0kNqole6iBaSPFCUpQS0Upxg5BCet/e+V7+eq
        /3uwGwV2fys2opO9X40OrGTnl2Ah0ojLb/KL/Myu/yg/8EvMRTlWk7MandXsrIZnNT2r8VnNz2qAVhO0GqHVDK2GaDVFqzFazdFqkFaTtBql
        1Sythmk1TQsdhMP79B69SyfoHXqbJqhB4/QW1SmkMarRKI1QlSoUUJmG6U3yaYiO0yB5VKIBOkYuHaV+eoOO0GE6RK/Ta3SQXqVX6GUn/Tva
        WTTy
        """);

    /// <summary>It gives the second item a name.</summary>
    private static readonly byte[] Log = Unpack("""
        eNozr2drYtB9JMHAwMQAAodtrZ8wXGjj28nmcK0+7UU1A0SCEyYu1KDdXHd3ZgIvSIJRlYHRBEiMAuyAl4OFQZrJ6fCe5IzUon9XOm3ZWRkm
        5bJXDHEA9BkbAFXBcwM=
        """);

    [Fact]
    public void Rows_have_their_names_ids_and_long_values()
    {
        var tables = SqliteFile.Read(Database, [], limit: 200)!;

        Assert.Equal(["items 2", "many 150", "pairs 0"], tables.Select(static one => $"{one.Name} {one.Rows.Count}"));
        Assert.Equal($"id=7 the name={new string('x', 1200)} price=-2.5", TextOf(tables[0], row: 0));
        Assert.Equal("id=8 the name=null price=-300", TextOf(tables[0], row: 1));
    }

    [Fact]
    public void Only_committed_frames_of_the_log_count()
    {
        Assert.Contains("Bücher", TextOf(SqliteFile.Read(Database, Log, limit: 200)![0], row: 1));
        Assert.Contains("null", TextOf(SqliteFile.Read(Database, Log[..^1], limit: 200)![0], row: 1));
    }

    [Fact]
    public void A_large_table_is_left_out() =>
        Assert.DoesNotContain("many", SqliteFile.Read(Database, [], limit: 150)!.Select(static table => table.Name));

    [Fact]
    public void No_damage_throws()
    {
        for (var at = 0; at < Database.Length; at += 7)
        {
            byte[] damaged = [.. Database];
            damaged[at] ^= 0xff;
            SqliteFile.Read(damaged, Log, limit: 200);
        }

        Assert.Null(SqliteFile.Read(Database[..600], [], limit: 200));
    }

    private static string TextOf(SqliteTable table, int row) =>
        string.Join(' ', table.Rows[row].Select(static field => $"{field.Name}={field.Value}"));

    private static byte[] Unpack(string text)
    {
        using var packed = new ZLibStream(new MemoryStream(Convert.FromBase64String(text)), CompressionMode.Decompress);
        using var bytes = new MemoryStream();
        packed.CopyTo(bytes);
        return bytes.ToArray();
    }
}
