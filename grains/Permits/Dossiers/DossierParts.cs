namespace Actors.Permits;

/// <summary>The rows of one dossier. They are decoded apart from their batch, so that damage fails only this one.</summary>
internal sealed class DossierParts(IEnumerable<DossierParts.Row> rows)
{
    /// <summary>Returns null if the dossier does not exist.</summary>
    public StoredDossier? Decode()
    {
        var parts = rows.OrderBy(row => row.Part).ThenBy(row => row.Code).ToList();
        if (parts is not [{ Part: 0 } first, ..])
        {
            return null;
        }

        var document = DossierCodec.Decode<DossierStore.Document>(first.Record);
        var (record, certificate, withdrawnAt, imports) = document;
        return new StoredDossier(
            record,
            first.Version,
            first.SavedAt,
            first.NextLook,
            certificate,
            [.. parts.Where(part => part.Part == 1).Select(part => DossierCodec.Decode<PermitAlert>(part.Record))],
            parts[^1] is { Part: 2 } permit ? DossierCodec.Decode<Permit>(permit.Record) : null
        )
        {
            WithdrawnAt = withdrawnAt,
            IsWithdrawnByDossier = document.IsWithdrawnByDossier,
            Imports = [.. imports ?? []],
            Baseline = document.Baseline,
            FormerImports = document.FormerImports,
            MergedCertificates = document.MergedCertificates,
            RevokedCertificates = [.. document.RevokedCertificates ?? []],
            Transfers = first.Transfers,
            ReplacedSheets = first.ReplacedSheets,
            TransferredAt = document.TransferredAt,
            RenewedAt = [.. document.RenewedAt ?? []],
            FormerBirthDates = [.. document.FormerBirthDates ?? []],
        };
    }

    /// <param name="Part">0 for the dossier, 1 for an alert and 2 for the permit.</param>
    internal sealed record Row(
        string Key,
        int Part,
        int Code,
        byte[] Record,
        long Version,
        DateTimeOffset SavedAt,
        DateTimeOffset? NextLook,
        int Transfers,
        int ReplacedSheets
    );
}
