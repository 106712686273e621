namespace Actors.Migrations;

/// <summary>Dates the transfers of permits, which 2.2 only counted.</summary>
/// <remarks>
/// The permit's last change is the latest possible time, so an export shows no term that ended under a former holder.
/// </remarks>
[Step("3.0", "230-permits-transfers")]
internal sealed class PermitTransferStep : IStep
{
    public void Run(StoredData data) => data.Update("permit_case", "key", "record", ListChanges(data));

    private static IEnumerable<object?[]> ListChanges(StoredData data)
    {
        foreach (var row in data.Stream("SELECT key, saved_at, record FROM permit_case WHERE transfers > 0"))
        {
            if (row.FindDocument("record") is { } document && document["transferredAt"] is null)
            {
                document["transferredAt"] = row.Get<DateTimeOffset>("saved_at");
                yield return [row["key"], document.ToBytes()];
            }
        }
    }
}
