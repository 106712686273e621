namespace Actors.Migrations;

/// <summary>Dates the readers of 0.1 and earlier, whose creation was not recorded, to the Unix epoch.</summary>
/// <remarks>No scan is dated before its reader, so a later guess could move a scan that a phone still holds.</remarks>
[Step("3.0", "103-tallying-reader-creation")]
internal sealed class ReaderCreationTimes : IStep
{
    public void Run(StoredData data)
    {
        data.States.Update("reader", state => Complete(state.Json));
        data.Update(
            "tally_reader_list",
            "reader",
            "settings",
            from row in data.Stream("SELECT reader, settings FROM tally_reader_list")
            let settings = row.Get<JsonObject>("settings")
            where Complete(settings)
            select new[] { row["reader"], settings }
        );
    }

    private static bool Complete(JsonObject reader)
    {
        if (reader["CreatedAt"] is not null)
        {
            return false;
        }

        reader["CreatedAt"] = DateTimeOffset.UnixEpoch;
        return true;
    }
}
