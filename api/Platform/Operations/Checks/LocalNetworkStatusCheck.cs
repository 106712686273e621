namespace Actors.Api.Operations;

/// <summary>Reports that phones on the local network cannot connect, or must be set up again.</summary>
internal sealed class LocalNetworkStatusCheck(LocalNetwork network) : StatusCheck(order: 175)
{
    public override StatusReport ReadLocal(StatusReport status) =>
        status with
        {
            LocalNetworkWarnings = network.GetStatus().Warnings,
        };

    public override IEnumerable<Finding> Evaluate(StatusReport status) =>
        status.LocalNetworkWarnings.Select(warning =>
            Findings.Create(
                StatusSubjects.Https,
                FindingLevel.Warning,
                warning,
                Translatable("Manage the local network under Settings › Public address.")
            )
        );
}
