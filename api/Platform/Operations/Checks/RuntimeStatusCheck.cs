using Actors.Silo.Telemetry;

namespace Actors.Api.Operations;

/// <summary>Warns about each process whose .NET runtime lacks security fixes. A release contains its own.</summary>
internal sealed class RuntimeStatusCheck() : StatusCheck(order: 410)
{
    public override bool KeepsNames => true;

    public override IEnumerable<Finding> Evaluate(StatusReport status) =>
        from process in status.RunningProcesses
        where Version.TryParse(process.RuntimeVersion, out var version) && version < DotNetRuntime.Minimum
        select Findings.Create(
            StatusSubjects.Processes,
            FindingLevel.Warning,
            Translatable(
                "The process {process} runs on .NET {version}, which has known vulnerabilities.",
                process.Name,
                process.RuntimeVersion!
            ),
            Translatable(
                "Install .NET {version} or newer on its machine, including ASP.NET Core, and restart the process.",
                DotNetRuntime.Minimum.ToString()
            )
        );
}
