namespace Actors.Migrations;

/// <summary>Keeps the failures of alerts' and reports' emails that the mail queue still knows.</summary>
[Step("3.0", "434-permits-known-failures")]
internal sealed class FailedPermitMailsStep : IStep
{
    private const int FailedState = 3;
    private const string AlertPrefix = "permit-alert-";

    public void Run(StoredData data)
    {
        var mailIds = data.Query(
                $"""
                SELECT id FROM mail
                WHERE state = {FailedState} AND (id LIKE '{AlertPrefix}%' OR id LIKE 'permit-report-%')
                """
            )
            .Select(row => row.Get<string>("id").Split('>')[0])
            .Distinct(StringComparer.Ordinal);
        data.Insert(
            "permit_failed_mail",
            "mail_id, key",
            mailIds.Select(id => new object?[] { id, GetDossierKey(id) })
        );
        data.Execute("DELETE FROM permit_failed_mail WHERE key <> '' AND key NOT IN (SELECT key FROM permit_case)");
    }

    /// <summary>The ID of an alert's email ends with the alert's code and time. A key can contain hyphens.</summary>
    private static string GetDossierKey(string mailId) =>
        mailId.StartsWith(AlertPrefix, StringComparison.Ordinal)
            ? string.Join('-', mailId[AlertPrefix.Length..].Split('-').SkipLast(2))
            : "";
}
