using System.Buffers;
using System.Text;
using System.Text.Json;
using Faultline.Diagrams.Pages;
using Faultline.Maelstrom.Labs;
using Faultline.Simulation.Faults;
using Faultline.Web.Pages;
using Faultline.Web.Runs;
using Faultline.Workbench.Labs;
using Faultline.Workbench.Scenarios;
using Faultline.Workbench.Stages;
using Faultline.Workbench.Stepping;

namespace Faultline.Web.Labs;

/// <summary>One HTML file that plays the failing run of a student's nodes on the stage of its lesson.</summary>
internal sealed record LabReplay(Lab Lab, LabStage Stage, Diagnosis Diagnosis)
{
    private const int MaxMessages = 20_000;

    private BrokenRule Broken => Diagnosis.Broken;

    public Task<string> RenderAsync() => HtmlPage.RenderAsync<LabReplayPage>(this);

    /// <summary>Gets the run as JSON, in the form that the scripts of the stage get from the server.</summary>
    public string ToJson()
    {
        var setup = Broken.Run.Setup;
        var buffer = new ArrayBufferWriter<byte>();
        using var output = new Utf8JsonWriter(buffer);
        output.WriteStartObject();
        output.WriteNumber("seconds", Broken.Time.TotalSeconds);
        output.WriteString("lab", Lab.Name);
        output.WritePropertyName("answers");
        LabAnswers.ToJson(Broken).WriteTo(output);
        output.WritePropertyName("lifelines");
        new LabLifelines(Diagnosis).ToJson().WriteTo(output);
        output.WritePropertyName("planned");
        ScenarioWriter.ToJson(setup)["faults"]!.WriteTo(output);
        output.WritePropertyName("faults");
        FramesJson.Write(output, [.. setup.Plan.Faults.Zip(Broken.Run.Report.Faults)], static fault =>
        [
            fault.Second.Start.TotalSeconds, fault.Second.End.TotalSeconds,
            (fault.First as ClockJumpFault)?.Jump.TotalSeconds,
        ]);
        output.WritePropertyName("frames");
        FramesJson.Write(output, Frames());
        output.WriteEndObject();
        output.Flush();
        return Encoding.UTF8.GetString(buffer.WrittenSpan);
    }

    private StageFrames Frames()
    {
        var setup = Broken.Run.Setup;
        var moments = new RunMoments(setup);
        moments.Keep(RecordedRun.From(Broken.Run));
        return new StageFeed(setup, moments).Next(TimeSpan.Zero, Broken.Time, MaxMessages) with { IsLast = true };
    }
}
