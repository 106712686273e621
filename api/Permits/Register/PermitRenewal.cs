namespace Actors.Api.Permits;

/// <summary>What a renewal does, or would do, with one permit.</summary>
/// <param name="Holder">The holder's name, or null if the permit does not exist.</param>
/// <param name="Term">The new term, or null if the permit gets none.</param>
internal sealed record PermitRenewal(string Id, string? Holder, RenewalOutcome Outcome, TermDates? Term)
{
    /// <summary>The permit's number, or null if it does not exist.</summary>
    public long? Number { get; init; }

    /// <summary>The office's own identifier of the permit, or null.</summary>
    public string? Reference { get; init; }

    public static LocalizableText Explain(RenewalOutcome refusal) =>
        refusal switch
        {
            RenewalOutcome.FromSource => Translatable(
                "This permit comes from a dossier, so it cannot be renewed here."
            ),
            RenewalOutcome.Withdrawn => Translatable("This permit is withdrawn. Reinstate it before you renew it."),
            RenewalOutcome.Upcoming => Translatable("This permit already has a term that is yet to start."),
            RenewalOutcome.HasNoEnd => Translatable("This permit has no end, so it needs no renewal."),
            RenewalOutcome.Overlaps => PermitProblems.TermOverlaps.Title,
            _ => PermitProblems.PermitUnknown.Title,
        };
}

/// <summary>The result or the preview of a renewal of several permits.</summary>
/// <param name="ImportId">The ID with which the renewal is undone like an import. Null if nothing changed.</param>
internal sealed record PermitRenewals(IReadOnlyList<PermitRenewal> Permits, Guid? ImportId);
