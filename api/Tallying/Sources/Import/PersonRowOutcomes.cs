using Actors.Importing;

namespace Actors.Api.Tallying.Sources;

/// <summary>Decides what an import does with a matched row, and whether the row needs a warning.</summary>
internal static class PersonRowOutcomes
{
    public static ImportRow DecideOutcome(PersonRow row, bool revoke)
    {
        var result = row.Result;
        var known = row.ExistingCertificate;
        if (!row.IsValidInShop)
        {
            if (known is null || known.Revoked || known.Erased)
            {
                return result with { Outcome = ImportOutcome.Cancelled };
            }

            if (row.KeptValues.Contains(ImportedValue.BlockedKey))
            {
                return result with { Outcome = ImportOutcome.Unchanged };
            }

            if (revoke && row.Status is RowStatus.Cancelled)
            {
                return result with { Outcome = ImportOutcome.Revoked };
            }

            // Blocking can be undone, so it needs no confirmation. An import never unblocks, because staff may have
            // blocked the ticket for a reason that the shop does not know.
            return result with
            {
                Outcome = known.Blocked ? ImportOutcome.Unchanged : ImportOutcome.Blocked,
            };
        }

        if (known is { Erased: true })
        {
            return result.RejectIfProblem(PersonRowProblems.TicketErased);
        }

        if (known is { Revoked: true })
        {
            return result.RejectIfProblem(PersonRowProblems.TicketRevoked);
        }

        // A real barcode can end in zeros too, so the row is only rejected if a working barcode would be lost.
        if (row.ReplacesBarcode && SpreadsheetDamage.LooksRounded(row.BarcodeCell))
        {
            return result.RejectIfProblem(ImportTable.NumberRounded);
        }

        var body = row.ToCertificateBody();
        if (body.ValidityStart >= body.ValidityEnd)
        {
            return result.RejectIfProblem(
                new("date_invalid", Translatable("The end date must be after the start date."))
            );
        }

        if (!CertificateLimits.AreSatisfiedBy(body.Data, body.Metadata))
        {
            return result.RejectIfProblem(
                new(
                    TallyProblems.CertificateTooLarge.Code,
                    Translatable("Too much text for one ticket. Import fewer columns.")
                )
            );
        }

        if (known is null)
        {
            return result;
        }

        if (row.IsTransfer)
        {
            return result with { Outcome = ImportOutcome.Transferred };
        }

        var isUnchanged =
            known.Data.SequenceEqual(body.Data)
            && known.Metadata.SequenceEqual(body.Metadata)
            && known.ValidityStart == body.ValidityStart
            && known.ValidityEnd == body.ValidityEnd
            && (body.Type is null || body.Type == known.Type)
            && (body.Booking is null || body.Booking == known.Booking)
            && !row.SetsBarcode;
        return result with { Outcome = isUnchanged ? ImportOutcome.Unchanged : ImportOutcome.Updated };
    }

    /// <summary>Returns a warning if the row should be reviewed, otherwise null.</summary>
    /// <param name="notInFile">The tickets that have no row in the file, by their normalised name.</param>
    public static ImportProblem? GetWarning(
        PersonRow row,
        ILookup<string, Guid> notInFile,
        HashSet<Guid> walkIns,
        SimilarNames similar
    )
    {
        if (row.KeptValues.Contains(ImportedValue.BlockedKey))
        {
            return null;
        }

        if (row.Status is RowStatus.OnHold)
        {
            return row.Result.Outcome is ImportOutcome.Cancelled
                ? PersonRowProblems.OnHoldLeftOut
                : PersonRowProblems.OnHoldBlocked;
        }

        if (!row.IsValidInShop && row.Result.Outcome is ImportOutcome.Blocked or ImportOutcome.Unchanged)
        {
            return PersonRowProblems.CancelledAndBlocked;
        }

        if (!row.IsImported)
        {
            return null;
        }

        if (row.IsBarcodeLost)
        {
            return PersonRowProblems.BarcodeLost;
        }

        ImportProblem? warning = null;
        if (row.ExistingCertificate is { } known)
        {
            warning = GetMatchWarning(row, known);
        }
        else if (notInFile[row.Key.Name].Any(walkIns.Contains))
        {
            warning = PersonRowProblems.WalkInWithSameName;
        }
        else if (row.Key is { TicketNumber: "", Name: not "" } && notInFile.Contains(row.Key.Name))
        {
            warning = PersonRowProblems.SameNameExists;
        }
        else if (row is { HasUniqueKey: false, Key.Email: "" } && similar.HasOneLike(row.Result.Name))
        {
            warning = PersonRowProblems.SimilarNameExists;
        }

        return warning ?? (row.HasOmittedCell ? PersonRowProblems.BarcodeInCell : null);
    }

    private static ImportProblem? GetMatchWarning(PersonRow row, Holder known)
    {
        if (row.IsTransfer)
        {
            return known.Blocked ? PersonRowProblems.StillBlocked : null;
        }

        var old = PersonKey.From(known);
        if (old.Name.Length > 0 && row.TakesName && old.Name != row.Key.Name)
        {
            return new("renamed", Translatable("The name was {name}. The ticket stays valid.", known.Name));
        }

        if (row.ReplacesBarcode)
        {
            return PersonRowProblems.BarcodeChanged;
        }

        if (known.Blocked)
        {
            return PersonRowProblems.StillBlocked;
        }

        if (row.HasLostLeadingZeros)
        {
            return PersonRowProblems.LeadingZerosLost;
        }

        var isEmailMissing = old.Email.Length == 0 || row.Key.Email.Length == 0;
        var isMatchedByNameOnly = !row.IsMatchCertain && old.Identity != row.Key.Identity && isEmailMissing;
        var mayChangeNamesake = row is { MayBeNamesake: true, Result.Outcome: ImportOutcome.Updated };
        return isMatchedByNameOnly || mayChangeNamesake ? PersonRowProblems.MatchedByNameOnly : null;
    }
}
