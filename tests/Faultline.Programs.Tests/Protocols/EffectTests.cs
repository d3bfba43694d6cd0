using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;

namespace Faultline.Programs.Tests.Protocols;

/// <summary>The readers tell which calls write, and which make a change durable.</summary>
public sealed class EffectTests
{
    public static TheoryData<string> Connections => [.. EffectSamples.ByName.Keys];

    [Theory]
    [MemberData(nameof(Connections))]
    public void Writes_and_commits_are_found_however_the_bytes_are_cut(string name)
    {
        var (turns, effects) = EffectSamples.ByName[name];
        var (whole, inPieces) = (new Dialogue(), new Dialogue());

        foreach (var turn in turns)
        {
            whole.Write(turn.IsCaller, turn.Bytes);
            foreach (var piece in turn.Bytes) inPieces.Write(turn.IsCaller, $"{piece}");
        }

        Assert.Equal(effects, Effects.Of(whole.Calls));
        Assert.Equal(effects, Effects.Of(inPieces.Calls));
    }

    [Theory]
    [InlineData("SELECT COUNT(*), COALESCE(MAX(a), 0) FROM t WHERE LOWER(b) IN (1) AND NOT (c) OR EXISTS(SELECT 1)")]
    [InlineData("select cast(a as decimal(9, 2)), b::character varying(5), c::vector(3) from t join u using (id)")]
    [InlineData("select row_number() over (order by (a)), count(*) filter (where b = any($1)) from t")]
    [InlineData("with recursive a(x) as (values (1)), b (y) as not materialized (select 2) select * from a, b")]
    [InlineData("select * from unnest($1) with ordinality u(a, n), (select 1) v(b), generate_series(1, 2) as g(i)")]
    [InlineData("select pg_catalog.format_type(a, b), pg_get_expr(c, d), jsonb_agg(e), pg_advisory_lock(1) from t")]
    [InlineData("select year(a), group_concat(b) from t use index (i) where match(c) against ('f(x)') /* g() */")]
    [InlineData("select * from t where (a) = 1 for update")]
    [InlineData(@"select E'\' ; delete from t; '")]
    [InlineData("copy (select a from t) to stdout")]
    public void An_ordinary_query_reads(string sql) => Assert.Equal(DataAccess.Reads, Sql.OfPostgres(sql).Access);

    [Theory]
    [InlineData("select * from t where a = 1 for update skip locked", true)]
    [InlineData("SELECT * FROM t FOR NO KEY UPDATE", true)]
    [InlineData("select * from t lock in share mode", true)]
    [InlineData("select 'for update', substring(a from 1 for 2) from t", false)]
    [InlineData("update t set a = 1 where id = (select id from t for update)", false)]
    public void A_query_may_lock_its_rows(string sql, bool locks) => Assert.Equal(locks, Sql.OfPostgres(sql).LocksRows);

    [Theory]
    [InlineData("select * from take_item(1)")]
    [InlineData("select * from shop.\"Take\" ($1) as result")]
    [InlineData("select a, take(b) from t")]
    [InlineData("select count(*) from t where (a) and lower(take(b)) = 'x'")]
    [InlineData("with a as (select take(1)) select * from a")]
    [InlineData("select pg_notify('a', b) from t")]
    [InlineData("select count_visit(1)")]
    [InlineData("call take(1)")]
    public void A_query_with_another_function_may_write(string sql) =>
        Assert.Equal(DataAccess.MayWrite, Sql.OfPostgres(sql).Access);

    [Theory]
    [InlineData("insert into public.orders_2024 values (1)", "orders_2024")]
    [InlineData("update \"Bücher\" set a = 1; delete from 注文; update \"Bücher\" set a = 2", "Bücher 注文")]
    [InlineData("with a as (delete from b returning *) insert into c select * from a", "b c")]
    [InlineData(@"select 1 from a where b like $1 escape '\'; update c set d = ''", "c")]
    [InlineData("select * from take_item(1)", "")]
    public void The_changed_tables_keep_their_names(string sql, string tables) =>
        Assert.Equal(tables, string.Join(' ', Sql.OfPostgres(sql).Tables));

    [Fact]
    public void A_backslash_escapes_a_quote_in_MySQL() =>
        Assert.Equal(["a"], Sql.OfMySql(@"update a set b = 'it\'s; delete from c'").Tables);

    [Theory]
    [InlineData(true, "GET /a|SELECT FROM a|START TRANSACTION|JSON.GET a|XREAD a|find a|queue.declare a|SUB a")]
    [InlineData(false, "POST /a|UPDATE a|SELECT f|COMMIT|EXEC|EVAL 3f2a1c|insert a|basic.get a|tx.commit|exchange 1")]
    public void A_name_alone_suggests_whether_calls_read(bool isRead, string names) =>
        Assert.All(names.Split('|'), name => Assert.Equal(isRead, CallEffects.IsRead(name)));
}
