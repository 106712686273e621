using static Actors.Permits.PermitChangeKinds;

namespace Actors.Permits;

/// <summary>Turns a write of a dossier into the entries of its permit's history.</summary>
/// <remarks>It compares what is stored, so no command can change a permit without an entry.</remarks>
internal static class PermitChanges
{
    /// <param name="reason">Staff's note on the change, or null.</param>
    public static List<HistoryEntry> List(StoredDossier? old, StoredDossier next, string? reason, DateTimeOffset now)
    {
        var changes = old is null || !GrantsPermit(old) ? ListIssue(old, next) : ListChanges(old, next);
        return
        [
            .. changes.Select(change =>
                HistoryEntry.Create(change.Kind, now) with
                {
                    Details = change.Details,
                    Reason = string.IsNullOrWhiteSpace(reason) ? null : reason.Trim(),
                }
            ),
        ];
    }

    public static bool GrantsPermit(StoredDossier stored) => PermitRules.CreatePermit(stored.Record) is not null;

    private static IEnumerable<Change> ListIssue(StoredDossier? old, StoredDossier next)
    {
        if (!GrantsPermit(next) || EnteredCopies.IsKeptPermit(next.Record))
        {
            yield break;
        }

        if (next.Transfers > old?.Transfers)
        {
            yield return new(HolderChanged);
        }

        var terms = next.Record.ListTerms();
        yield return new(Issued, terms.IsEmpty ? null : Describe(terms[0]));
        foreach (var term in terms.Skip(1))
        {
            yield return new(Renewed, Describe(term));
        }
    }

    private static IEnumerable<Change> ListChanges(StoredDossier old, StoredDossier next)
    {
        if (next.Record.IsDetached && !old.Record.IsDetached)
        {
            yield return new(Detached);
            yield break;
        }

        if (!GrantsPermit(next))
        {
            yield return new(Ended);
            yield break;
        }

        if (next.Transfers > old.Transfers)
        {
            yield return new(HolderChanged);
        }
        else if (ListChangedFields(old.Record, next.Record) is [_, ..] fields)
        {
            yield return new(Corrected, new HistoryDetails(Fields: fields));
        }

        foreach (var change in ListTermChanges(old.Record.ListTerms(), next.Record.ListTerms()))
        {
            yield return change;
        }

        if (next.ReplacedSheets > old.ReplacedSheets)
        {
            yield return new(SheetReplaced);
        }

        // Staff can make a withdrawal their own that until then only followed a dossier.
        var isConfirmed = next.WithdrawnAt is not null && old.IsWithdrawnByDossier && !next.IsWithdrawnByDossier;
        if (isConfirmed || old.WithdrawnAt.HasValue != next.WithdrawnAt.HasValue)
        {
            yield return new(next.WithdrawnAt is null ? Reinstated : Withdrawn);
        }

        if (next.Certificate is { } certificate && certificate.Id != old.Certificate?.Id)
        {
            yield return new(QrCodeIssued);
        }
    }

    private static IEnumerable<Change> ListTermChanges(ImmutableArray<PermitTerm> old, ImmutableArray<PermitTerm> next)
    {
        var removed = old.Except(next).ToList();
        var added = next.Except(old).ToList();
        foreach (var (index, term) in added.Index())
        {
            // A term that overlaps none of the removed ones still replaces one, unless a later term does.
            var former = removed.Find(term.Overlaps);
            if (former is null && removed.Count >= added.Count - index)
            {
                former = removed[0];
            }

            if (former is null)
            {
                yield return new(Renewed, Describe(term));
                continue;
            }

            removed.Remove(former);
            var details = Describe(term) with
            {
                FormerFirstDay = former.Starts,
                FormerLastDay = PermitTerm.HideNoEnd(former.Ends),
            };
            yield return new(TermChanged, details);
        }

        foreach (var term in removed)
        {
            yield return new(TermRemoved, Describe(term));
        }
    }

    private static string[] ListChangedFields(Dossier old, Dossier next)
    {
        (string Name, bool IsSame)[] fields =
        [
            ("firstName", old.FirstName == next.FirstName),
            ("lastName", old.LastName == next.LastName),
            ("birthDate", old.BirthDate == next.BirthDate),
            ("email", old.Email == next.Email),
            ("locale", old.Locale == next.Locale),
            (ManualPermits.IsKey(next.Key) ? "purpose" : "fields", old.Fields.ToHashSet().SetEquals(next.Fields)),
            ("kind", old.Kind == next.Kind),
            ("siret", old.Siret == next.Siret),
            ("reference", old.Reference == next.Reference),
            ("details", old.Details == next.Details),
        ];
        return [.. fields.Where(item => !item.IsSame).Select(item => item.Name)];
    }

    private static HistoryDetails Describe(PermitTerm term) => new(term.Starts, PermitTerm.HideNoEnd(term.Ends));

    private sealed record Change(string Kind, HistoryDetails? Details = null);
}
