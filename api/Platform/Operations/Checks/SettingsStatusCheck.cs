namespace Actors.Api.Operations;

/// <summary>Checks that the processes of a cluster agree on the settings that they must share.</summary>
internal sealed class SettingsStatusCheck(ProcessStore processes, EffectiveSettings settings) : StatusCheck(order: 410)
{
    public override bool KeepsNames => true;

    public override async Task<StoredStatus> ReadStoredAsync(
        StoredStatus stored,
        CancellationToken cancellationToken
    ) => stored with { SharedSettings = await ReadAsync(cancellationToken) };

    /// <summary>Returns the settings that the processes must share, by process name.</summary>
    public async Task<SharedSettings> ReadAsync(CancellationToken cancellationToken) =>
        new(await processes.ListSettingsAsync(cancellationToken), settings.IsShared);

    protected override IEnumerable<Finding> EvaluateStored(StatusReport status, StoredStatus stored) =>
        stored.SharedSettings?.Compare(status.RunningProcesses) ?? [];
}
