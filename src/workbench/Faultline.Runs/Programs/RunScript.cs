using Faultline.Workbench.Judging;
using Faultline.Workbench.References;
using Faultline.Workbench.Runs;

namespace Faultline.Workbench.Programs;

/// <summary>Performs a scripted experiment on a run that has not got beyond its baseline.</summary>
/// <returns>The result; null if the baseline fails without any fault.</returns>
internal delegate ScriptResult? RunScript(ProgramRun run, ExperimentSpec spec, Rehearsal rehearsal);
