namespace Actors.Importing;

/// <summary>Proposes the column of a holder, who can be a person or an organisation.</summary>
internal static class HolderFinder
{
    private static readonly string[] s_surnameStems = StatusWords.ToKeys("surname, last name, family name, nachname");
    private static readonly string[] s_givenStems = StatusWords.ToKeys("first name, given name, prénom, vorname");

    /// <summary>The best evidence comes first. A register often has a trade name beside the holder's own.</summary>
    private static readonly string[][] s_ranks =
    [
        StatusWords.ToKeys("legal, licensee, permittee, holder, titulaire, bénéficiaire, inhaber"),
        StatusWords.ToKeys(
            "applicant, owner, operator, requestor, requester, demandeur, pétitionnaire, exploitant, antragsteller, "
                + "betreiber"
        ),
        StatusWords.ToKeys(
            "business, company, contractor, establishment, facility, premises, trade, vendor, dba, enseigne, "
                + "établissement, société, entreprise, firma, betrieb, unternehmen"
        ),
        StatusWords.ToKeys("name, nom"),
    ];

    /// <summary>These make a header one about something else, as in "Business type" and "County name".</summary>
    private static readonly string[] s_otherStems = StatusWords.ToKeys(
        "type, category, class, description, status, state, county, district, office, zone, phone, title, catégorie, "
            + "activité, statut, commune, art, ungsart, betriebsart, bezirk"
    );

    /// <summary>Returns the columns of the name or surname and of the given name, or 0.</summary>
    /// <param name="free">The columns that no field has taken.</param>
    public static (int Name, int GivenName) Find(IEnumerable<ColumnValues> free)
    {
        var texts = free.Where(IsCandidate).ToList();
        var holder = texts
            .Where(values => !values.Words.Mentions(s_givenStems))
            .Where(values => values.Kind is ValueKind.Name || GetRank(values) < s_ranks.Length)
            .MinBy(values => (GetRank(values), values.Kind is not ValueKind.Name));
        if (holder is null)
        {
            return (0, 0);
        }

        var givenName = texts.Find(values =>
            Math.Abs(values.Column - holder.Column) == 1 && values.Words.Mentions(s_givenStems)
        );
        var isSurname = holder.Words.Mentions(s_surnameStems) || holder.Words.Mentions(["NOM"]);
        return (holder.Column, isSurname ? givenName?.Column ?? 0 : 0);
    }

    /// <summary>Returns whether a header suggests a holder. Wards and streets look like names too.</summary>
    public static bool IsSuggestedByHeader(ColumnValues values) =>
        GetRank(values) < s_ranks.Length || values.Words.Mentions(s_surnameStems);

    /// <summary>A field's column is not screened, so "Cancelled by" must never become the holder.</summary>
    private static bool IsCandidate(ColumnValues values) =>
        values is { Kind: ValueKind.Name or ValueKind.Text, IsMostlyFilled: true, ConsistsOfStatuses: false }
        && values.Words is { NamesAgent: false, Meaning: null }
        && !values.Words.Mentions(s_otherStems)
        && values.CommonFilled[0].Text.Any(char.IsLetter)
        && !StatusWords.IsYesOrNo(values.CommonFilled[0].Text);

    private static int GetRank(ColumnValues values) =>
        s_ranks.TakeWhile(stems => !values.Words.Mentions(stems)).Count();
}
