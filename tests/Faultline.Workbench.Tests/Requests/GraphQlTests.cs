using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Workloads;
using Faultline.Workbench.Workloads.Sources.Apis;
using Faultline.Workbench.Workloads.Sources.GraphQl;
using Faultline.Workbench.Workloads.Sources.JavaScript;

namespace Faultline.Workbench.Tests.Requests;

public sealed class GraphQlTests
{
    internal const string Schema = """
        type Query { order(id: ID!): Order  orders(first: Int = 9): OrderPage! }
        type Mutation { pay(orderId: ID!, kind: Kind!): PayResult  pages: PageMutation }
        extend type Mutation { createOrder(input: OrderInput!): Order!  createBook(title: String!): Book }
        type PageMutation { publish(at: DateTime!): Boolean }
        type OrderPage { total: Int  items: [Order!]! }
        type Order { id: ID!  state: String  book: Book  log(last: Int): [String]  price(in: String!): Int }
        type Book { id: ID!  title: String  orders: [Order] }
        type DeclinedError { message: String! }
        union PayResult = Order | DeclinedError
        input OrderInput { bookId: ID!  count: Int!  parts: [OrderInput!] }
        enum Kind { CARD CASH }
        """;

    internal const string Introspection = """
        { "data": { "__schema": { "queryType": { "name": "Q" }, "mutationType": { "name": "M" }, "types": [
          { "kind": "ENUM", "name": "Kind", "enumValues": [{ "name": "CARD" }] },
          { "kind": "OBJECT", "name": "M", "fields": [{ "name": "pay", "type": { "kind": "SCALAR", "name": "Int" },
            "args": [{ "name": "kinds", "defaultValue": null, "type": { "kind": "NON_NULL", "ofType":
              { "kind": "LIST", "ofType": { "kind": "ENUM", "name": "Kind" } } } }] }] }] } } }
        """;

    [Theory]
    [InlineData("pay", "mutation($orderId: ID!, $kind: Kind!) { pay(orderId: $orderId, kind: $kind) { __typename "
        + "... on Order { __typename id state log book { __typename id title } } ... on DeclinedError { message } } }")]
    [InlineData("pages.publish", "mutation($at: DateTime!) { pages { publish(at: $at) } }")]
    [InlineData("orders", "query { orders { __typename total items { __typename id state log } } }")]
    public void A_schema_gives_a_document_for_each_operation(string procedure, string expected) =>
        Assert.Equal(expected, JsonText.Find(BodyOf(Find(procedure)), "query")?.Text());

    [Fact]
    public void An_operation_comes_after_those_that_make_its_objects()
    {
        var writes = OperationsOf(Schema).FindAll(static operation => !operation.IsRead);

        var order = OperationGraph.Order(writes).Select(static operation => operation.Procedure);

        Assert.Equal(["createBook", "createOrder", "pay", "pages.publish"], order);
    }

    [Fact]
    public void Introspection_gives_the_same_kind_of_request() => Assert.Equal(
        """{ "query": "mutation($kinds: [Kind]!) { pay(kinds: $kinds) }", "variables": { "kinds": ["CARD"] } }""",
        BodyOf(new GraphOperations(GraphTypes.OfIntrospection(Introspection)!, "/").All().Operations[0]));

    [Fact]
    public void A_selected_field_that_fails_is_left_out()
    {
        var read = Find("order");

        Assert.False(read.Call!.Learn(new Reply(200, """{ "errors": [{ "path": ["order"] }] }""")));
        Assert.True(read.Call.Learn(new Reply(200, """{ "errors": [{ "path": ["order", "book"] }] }""")));
        Assert.DoesNotContain("book", BodyOf(read));
    }

    [Fact]
    public void A_cyclic_and_huge_schema_gives_short_requests()
    {
        const int count = 3_000;
        var types = Enumerable.Range(0, count).Select(static n =>
            $"input I{n} {{ a: I{(n + 1) % count}!  b: [I0!]!  c: I{n}! }} "
            + $"type T{n} {{ a: T{(n + 1) % count}  b: T0  c: Int }}");

        var operation =
            Assert.Single(OperationsOf($"type Mutation {{ go(input: I0!): T0 }} {string.Join(' ', types)}"));

        Assert.Empty(OperationGraph.NeedsOf(operation));
        Assert.InRange(BodyOf(operation).Length, 1, 20_000);
    }

    [Fact]
    public void A_script_gives_its_documents_with_their_fragments()
    {
        var script = new PageScript("""
            const parts = gql`fragment Parts on Note { id }`, client = new Client({ uri: "/api/graphql" });
            client.mutate(gql`mutation Add($text: String!) { addNote(text: $text) { ...Parts } } ${parts}`);
            """);

        var body = BodyOf(Assert.Single(ScriptedOperations.In(script.Documents, script.Endpoints[0]).Operations));

        Assert.EndsWith("{ ...Parts } }\nfragment Parts on Note { id }", JsonText.Find(body, "query")?.Text());
        Assert.StartsWith("fl1", JsonText.Find(body, "variables.text")?.Text());
    }

    private static List<ApiOperation> OperationsOf(string schema)
    {
        var types = new GraphTypes();
        types.Read(schema);
        return new GraphOperations(types, "/graphql").All().Operations;
    }

    private static ApiOperation Find(string procedure) =>
        OperationsOf(Schema).Single(one => one.Procedure == procedure);

    private static string BodyOf(ApiOperation operation) =>
        new RequestMaker(operation, new("", ""), new(), new(), new()).Complete(new Step("", "POST", "")).Body;
}
