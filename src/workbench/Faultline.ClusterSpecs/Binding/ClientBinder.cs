using Faultline.Programs;
using Faultline.Programs.BuiltIn;
using Faultline.Workbench.Specs;

namespace Faultline.Workbench.Binding;

/// <summary>Gives the requests of a built-in client their values.</summary>
internal static class ClientBinder
{
    /// <exception cref="BadInputException">A request does not fit.</exception>
    public static BuiltInClient Bind(ClientSpec client, Placeholders values)
    {
        var (name, change) = (client.Object.Change, Bind(client.Change, values));
        if (name is "write" or "add" && !change.HasValue)
        {
            throw client.Change.Position.Error(
                $"`{name}` must send the number of its operation: put {Request.Value} into it");
        }

        string[] kinds = client.Read.Takes ? [name] : [name, "read"];
        var script = values.Fill("{script}");
        return new BuiltInClient(name, change, Bind(client.Read, values), client.Timeout, client.Pause)
        {
            Script = script == ClientScript.Random ? null :
            [
                .. ClientScript.Parse(script, kinds, ClusterSpec.MaxHosts).Select(static step =>
                    new ScriptStep(step.Time, step.Client, $"{step.Operation}", ClientScript.SeedOf(step))),
            ],
        };
    }

    public static Request Bind(RequestSpec request, Placeholders values)
    {
        values = values.With(("value", Request.Value));
        if (request.Http is var (method, url, body, headers))
        {
            return new Request([method, values.Fill(url), values.Fill(body)], IsCommand: false)
            {
                Headers = [.. headers.Select(header => (header.Name, values.Fill(header.Value!)))],
                Answer = request.Answer,
                Takes = request.Takes,
            };
        }

        var command = values.Fill(request.Command!, new ProgramOptions(""));
        return new Request([command.Name, .. command.Arguments], IsCommand: true)
        {
            Answer = request.Answer,
            Takes = request.Takes,
        };
    }
}
