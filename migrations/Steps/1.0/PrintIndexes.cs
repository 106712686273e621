using System.Text.RegularExpressions;

namespace Actors.Migrations;

/// <summary>
/// Completes the files and terminals of 0.1, and lists them, so that they expire and an erasure finds them.
/// </summary>
[Step("1.0", "130-printing")]
internal sealed partial class PrintIndexes : IStep
{
    public void Run(StoredData data)
    {
        var expiries = new Dictionary<Guid, DateTimeOffset>();
        data.States.Update("print-file", state =>
        {
            if (state.Json["File"] is not { } file)
            {
                return false;
            }

            var expiresAt = (DateTimeOffset)file["ExpiresAt"]!;
            expiries[(Guid)file["Id"]!] = expiresAt;

            // created_at stays 0, because the period is configuration. It only delays the search for leftovers.
            data.Execute(
                """
                INSERT INTO print_file_expiry (pin, expires_at, member) VALUES (@pin, @expiresAt, @member)
                ON CONFLICT (pin, expires_at) DO NOTHING
                """,
                new
                {
                    pin = state.Key["print-file:".Length..],
                    expiresAt,
                    member = (long?)file["Owner"]?["Id"],
                }
            );
            return CompleteFile(file);
        });

        data.States.Update("terminal", state =>
        {
            data.Execute(
                "INSERT INTO print_terminal (id) VALUES (@id) ON CONFLICT (id) DO NOTHING",
                new { id = state.Key["terminal:".Length..] }
            );
            return CompleteQueue(state.Json, expiries);
        });

        // When a member last printed is not known for all of them, so their retention period starts now.
        data.Execute("UPDATE print_member SET used_at = @Now WHERE used_at IS NULL", new { data.Now });
    }

    private static bool CompleteFile(JsonNode file)
    {
        var before = file.DeepClone();
        RemoveLeadingZeros(file["Options"]!);

        // Without these options, a terminal's retry of its last download would be charged again.
        if (file["TakenAt"] is not null)
        {
            file["TakenOptions"] ??= file["Options"]!.DeepClone();
        }

        return !JsonNode.DeepEquals(before, file);
    }

    private static bool CompleteQueue(JsonObject terminal, Dictionary<Guid, DateTimeOffset> expiries)
    {
        var files = (terminal["Items"]?.AsArray() ?? [])
            .SelectMany(item => item!["Item"]!["Files"]!.AsArray())
            .Where(file => file!["ExpiresAt"] is null && !IsBadge(file))
            .ToList();
        foreach (var file in files)
        {
            // A file without state has been deleted, so its job is withdrawn.
            file!["ExpiresAt"] = expiries.GetValueOrDefault((Guid)file["File"]!, DateTimeOffset.UnixEpoch);
            RemoveLeadingZeros(file["Options"]!);
        }

        return files.Count > 0;
    }

    private static bool IsBadge(JsonNode file) =>
        ((string)file["StoredName"]!).StartsWith("badge-", StringComparison.Ordinal);

    /// <summary>print-api's terminals cannot read a page such as <c>01</c>.</summary>
    private static void RemoveLeadingZeros(JsonNode options) =>
        options["Pages"] = LeadingZeros().Replace((string)options["Pages"]!, "");

    [GeneratedRegex(@"\b0+(?=\d)", RegexOptions.None, matchTimeoutMilliseconds: 1_000)]
    private static partial Regex LeadingZeros();
}
