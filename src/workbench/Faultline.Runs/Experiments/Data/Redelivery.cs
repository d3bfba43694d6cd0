using Faultline.Programs.Sessions;
using Faultline.Workbench.Conventions;
using Faultline.Workbench.Experiments.Planning;
using Faultline.Workbench.Judging;
using Faultline.Workbench.Judging.Data;
using Faultline.Workbench.References;
using Faultline.Workbench.Workloads;

namespace Faultline.Workbench.Experiments.Data;

/// <summary>Delivers the event of a webhook twice, as its sender does if a response is late or lost.</summary>
internal sealed class Redelivery() : DataKind("redelivery")
{
    public override DataCheckKind Check => DataCheckKind.Redelivery;

    public override bool CanBeSwept => false;

    public override IEnumerable<Experiment> List(ProjectOutline project, DataSubject subject, OperationStudy study)
    {
        if (subject.IsRepetition || EventIdOf(study) is not { } id) yield break;
        yield return Create(
            subject, "", $"`{subject.Step.Operation}` comes twice with the same `{id}`",
            new ExperimentScript(study.Rehearsal.Text));
    }

    protected override ScriptEvidence Perform(ScriptedRun run, OperationStudy study)
    {
        var (trial, story) = (new DataTrial(study, run.Branch, []), new DataStory(run));
        if (EventIdOf(study) is not { } id || trial.RequestOf(study.Move) is not { } request)
            return ScriptEvidence.NoEffect;

        var first = Deliver(1);
        if (!study.Success.Fits(first)) return ScriptEvidence.NoEffect;
        var events = $"two `{study.Step.Operation}` with the same `{id}`, one after the other, "
            + FailedOverlap.OutcomesOf(first, Deliver(2));

        var comparison = new DataComparison(trial, hasFailure: true);
        var verdict = comparison.Await([study.Once], ifGivenUp: []);
        if (comparison.Blindness is { } gap) return ScriptEvidence.Missing(gap);
        return new RedeliveredEvent(story.Facts, events, verdict, study.Judge.Judge(study.Once.Data, [study.Never]))
        {
            Masked = comparison.Masked,
        };

        Reply Deliver(int number)
        {
            var start = run.Session.Now;
            var reply = trial.Send(study.Move);
            trial.Settle(TimeSpan.Zero);
            story.Tell(number, request);
            story.Tell(study.CallsSince(run.Session, start), number);
            story.Tell(number, reply);
            return reply;
        }
    }

    private static string? EventIdOf(OperationStudy study)
    {
        var (step, sent) = (study.Step, study.Sent.Request!.Http);
        if (step.Method != "POST") return null;
        var fields = JsonText.Parse(sent.Body)?.Members().Select(static field => field.Name) ?? [];
        var headers = step.Headers.Select(static header => header.Name);
        return WebhookNames.EventIdIn(step.Operation, headers, [.. fields.Where(field => !NamesObject(step, field))]);
    }

    /// <summary>An id that an earlier response has given belongs to an object of the application.</summary>
    private static bool NamesObject(Step step, string field)
    {
        const string mark = "987654321";
        var body = Expressions.Replace(
            step.Body, static content => content.Contains(Expressions.Response, StringComparison.Ordinal) ? mark : "0");
        return JsonText.Parse(body)?.Member(field)?.Text() == mark;
    }
}
