using Faultline.Model.Randomness;
using Faultline.Programs.Protocols;
using Faultline.Programs.Sessions;
using Faultline.Workbench.Experiments.Predicting;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Databases;

namespace Faultline.Workbench.Tests.Experiments;

public sealed class PredictionTests
{
    private const string ReadStar = "select * from star where uid = 7 and repo_id = 1";

    [Theory]
    [InlineData("""SELECT "a"."id" FROM "public"."star" AS "a" WHERE ("a"."uid"=7 AND repo_id IN (1, 2))""",
        "Read star uid=7 repo_id=1 repo_id=2")]
    [InlineData("select 1 from a join `b` x on x.a = a.id where x.n = 'it' and a.id > 3 for update",
        "Read a locks; Read b n=it locks")]
    [InlineData("update repo set stars = stars + 1, n = (select count(*) from star), at = now() where id = 1",
        "Read star id=1; Update repo id=1 assigns at adds stars derives n")]
    [InlineData("insert into star (uid, at, name) values (7, now(), 'a'::text) on conflict do update set uid = 1",
        "Insert star uid=7 name=a upsert")]
    [InlineData("/* from x */ delete from star where uid = 7", "Delete star uid=7")]
    public void A_statement_gives_its_tables_keys_and_columns(string sql, string expected) =>
        Assert.Equal(expected, string.Join("; ", StatementReader.AccessesOf(CallOf(sql)).Select(Describe)));

    [Fact]
    public void Bound_values_are_keys()
    {
        byte[] bind = [0, 2, 0, 1, 0, 0, 0, 2, 0, 0, 0, 4, 0, 0, 1, 0, 0, 0, 0, 2, (byte)'a', (byte)'b'];
        byte[] execute = [0, 1, 0, 0, 0, 0, 1, 3, 0, 253, 0, 0, 1, 0, 0, 2, (byte)'a', (byte)'b'];

        Assert.Equal(
            "Read t n=ab id=256", Read(new("select 1 from t where n = $2 and id = $1", true) { Bound = bind }));
        Assert.Equal(
            "Read t id=256 n=ab", Read(new("select 1 from t where id = ? and n = ?", false) { Bound = execute }));

        static string Read(SqlStatement statement) =>
            Describe(StatementReader.AccessesOf(CallOf(statement.Text) with { Statement = statement })[0]);
    }

    [Theory]
    [InlineData(9, "SameRequest", ReadStar, "insert into star (uid) values (7)", "update r set n = n + 1", "commit")]
    [InlineData(9, "SameRequest", ReadStar, "delete from star where id = 3", "update r set n = n - 1", "commit")]
    [InlineData(0, null, $"{ReadStar} for update", "insert into star (uid) values (7)", "commit")]
    [InlineData(0, null, ReadStar, "insert into star (uid) values (8)", "commit")]
    [InlineData(0, null, ReadStar, "insert into star (uid) values (7) on conflict do nothing", "commit")]
    [InlineData(6, "SameRequest", "update r set n = (select count(*) from t)", "commit")]
    [InlineData(6, "OtherOperation", "select * from t", "update t set a = 1, b = 2, c = 3, d = 4, e = 5", "commit")]
    [InlineData(7, "LostRequest", "insert into a (n) values (1)", "insert into b (n) values (1)")]
    [InlineData(5, "RepeatedCall", "update r set n = n + 1")]
    public void The_greatest_risk_follows_from_the_calls(int weight, string? trigger, params string[] statements)
    {
        var greatest = Risks.Of(ModelOf(statements)).MaxBy(static risk => risk.Weight);

        Assert.Equal((weight, trigger), (greatest?.Weight ?? 0, greatest?.Trigger.ToString()));
    }

    [Theory]
    [InlineData("POST /x", "update item set name = 'b' where id = 1", 4)]
    [InlineData("POST /x", "update item set name = 'b' where id = 2", 0)]
    [InlineData("POST /x", "update item set name = 'b' where slug = 'c'", 2)]
    [InlineData("POST /x", "insert into item (id) values (5)", 0)]
    [InlineData("POST /x", "update shop set open = 0 where id = 9", 3)]
    [InlineData("POST /x", "update other set n = 1", 0)]
    [InlineData("DELETE /x", "delete from item where id = 1", 4)]
    [InlineData("DELETE /x", "delete from item where slug = 'c'", 0)]
    public void A_partner_is_chosen_by_its_rows_whatever_its_path(string operation, string sql, int strength)
    {
        var own = ModelOf("select open from shop where id = 9", "update item set price = 3 where id = 1");
        var partner = new Step("b", operation.Split(' ')[0], $"http://app{operation.Split(' ')[1]}");

        var conflict = Conflict.Between(new Step("a", "PATCH", "http://app/items/1"), own, partner, ModelOf(sql));

        Assert.Equal(strength, conflict.Strength);
    }

    [Fact]
    public void A_partner_that_needs_restores_yields_only_to_one_that_is_as_strong()
    {
        Conflict[] conflicts =
        [
            Of("weak", strength: 2, shared: 2), Of("dear-equal", strength: 3, shared: 2),
            Of("equal", strength: 3, shared: 1), Of("dear-strong", strength: 4, shared: 0),
        ];

        var ranked = Conflict.Rank(conflicts, static step => step.Name.StartsWith("dear"));

        Assert.Equal(["dear-strong", "equal", "dear-equal", "weak"], ranked.Select(static one => one.Partner.Name));

        static Conflict Of(string name, int strength, int shared) =>
            new(new Step(name, "PUT", "http://app/x"), strength, shared, Size: 1);
    }

    [Theory]
    [InlineData("select 1 from a where n > 3; insert into b (n) values (1)", true)]
    [InlineData("select 1 from c where n > 3; insert into b (n) values (1)", false)]
    public void Two_writes_that_check_each_other_are_partners(string statements, bool expected) =>
        Assert.Equal(expected, Conflicts("select 1 from b where n > 3; insert into a (n) values (1)", statements));

    [Theory]
    [InlineData("update b set n = n + 1; update a set n = n + 1; commit", true)]
    [InlineData("update a set n = n + 1; update b set n = n + 1; commit", false)]
    public void Two_writes_that_lock_in_different_orders_are_partners(string statements, bool expected) =>
        Assert.Equal(expected, Conflicts("update a set n = n + 1; update b set n = n + 1; commit", statements));

    [Fact]
    public void A_row_of_PostgreSQL_keeps_null_apart_from_an_empty_text() => Assert.Equal(
        ["1", null, "", "a \"b\", (c) \\", null], PostgresLog.ValuesIn("""(1,,"","a ""b"", (c) \\",)"""));

    [Fact]
    public void The_proof_of_a_password_is_that_of_RFC_7677()
    {
        const string nonce = "r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";

        var answer = PostgresConnection.AnswerScram(
            "n=user,r=rOprNGfwEbeRWgbNEkqO", $"{nonce},s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096", "pencil");

        Assert.Equal($"c=biws,{nonce},p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=", answer);
    }

    [Fact]
    public void No_damaged_statement_or_row_makes_a_reader_throw()
    {
        var pieces = """select insert into update delete from set where in values ( ( ) ) , = ? $1 $0 ' " ` . : t 7 \"""
            .Split(' ');
        byte[] bytes = [0, 1, 1, 3, 254, 255];
        for (var seed = Seeds.First; seed < Seeds.First + 2_000; seed++)
        {
            var random = new Prng(seed);
            var text = string.Join(' ', Enumerable.Range(0, 1 + random.Below(14)).Select(_ => random.Pick(pieces)));
            byte[] bound = [.. Enumerable.Range(0, random.Below(20)).Select(_ => random.Pick(bytes))];
            var call = CallOf(text) with { Statement = new(text, seed % 2 == 0) { Bound = bound } };

            var error = Record.Exception(() => (StatementReader.AccessesOf(call), PostgresLog.ValuesIn(text)));

            Assert.True(error is null, $"seed {seed}: {error}\n{text}");
        }
    }

    private static bool Conflicts(string own, string other) => Conflict.Between(
        new Step("a", "POST", "http://app/a"), ModelOf(own.Split("; ")),
        new Step("b", "POST", "http://app/b"), ModelOf(other.Split("; "))).IsPossible;

    private static MadeCall CallOf(string sql)
    {
        var text = Sql.OfPostgres(sql);
        return new MadeCall(new(default, default, text.Caption.Name), ProtocolNames.Postgres, default)
        {
            Statement = text.Statement,
            Access = text.Access,
            Tables = text.Tables,
            End = text.End,
            LocksRows = text.LocksRows,
        };
    }

    /// <summary>If the last statement commits, all are one transaction.</summary>
    private static OperationModel ModelOf(params string[] statements) => new(
        statements.Select((sql, index) => CallOf(sql) with
        {
            Time = TimeSpan.FromSeconds(index),
            Transaction = new TransactionId(1, statements[^1] == "commit" ? 0 : index),
        }),
        CallEffects.IsWrite);

    private static string Describe(Access access) => string.Join(' ', (IEnumerable<string>)
    [
        $"{access.Kind} {access.Table}", .. access.Keys.Select(static key => $"{key.Column}={key.Value}"),
        .. access.Assigned.Select(static name => $"assigns {name}"),
        .. access.Relative.Select(static name => $"adds {name}"),
        .. access.Derived.Select(static name => $"derives {name}"),
        .. access.Locks ? ["locks"] : (string[])[], .. access.IsUpsert ? ["upsert"] : (string[])[],
    ]);
}
