namespace Actors.Permits;

/// <summary>Says which fields of a procedure hold the values of a permit. A null field is not read.</summary>
public sealed record DossierMapping
{
    public const int MaxPublicFields = 10;

    private const string EndsLabel = "Date de fin APT";

    /// <summary>The fields of the work permit procedure that work-in-france was written for.</summary>
    public static readonly DossierMapping Default = new()
    {
        FirstName = new(FieldSection.Form, "Prénom"),
        LastName = new(FieldSection.Form, "Nom"),
        BirthDate = new(FieldSection.Form, DossierReader.BirthDateLabel),
        Nationality = new(FieldSection.Form, "Nationalité"),
        Starts = new(FieldSection.Annotations, "Date de début APT"),
        Ends = new(FieldSection.Annotations, EndsLabel),
        PublicFields =
        [
            new(FieldSection.Form, "Type de contrat"),
            new(FieldSection.Form, "Emploi occupé"),
            new(FieldSection.Form, "Nombre d'heures"),
        ],
    };

    /// <summary>Also publishes the holder's origin, as the clients of work-in-france expect.</summary>
    public static readonly DossierMapping WorkInFrance = Default with
    {
        PublicFields =
        [
            new(FieldSection.Form, "Lieu de naissance"),
            new(FieldSection.Form, "Nationalité"),
            .. Default.PublicFields,
        ],
    };

    public FieldReference? FirstName { get; init; }

    public FieldReference? LastName { get; init; }

    /// <summary>The holder's birth date. A permit cannot be checked without it.</summary>
    public FieldReference? BirthDate { get; init; }

    public FieldReference? Nationality { get; init; }

    /// <summary>The first day of the permit.</summary>
    public FieldReference? Starts { get; init; }

    /// <summary>The last day of the permit.</summary>
    public FieldReference? Ends { get; init; }

    /// <summary>Whether the permits have no validity dates. They are then treated as introduction permits.</summary>
    public bool HasNoDates { get; init; }

    /// <summary>Whether a work permit may last more than twelve months without an alert. Any other permit may.</summary>
    public bool AllowsLongPermits { get; init; }

    /// <summary>
    /// Whether applicants are emailed about missing or reversed dates although the permits are no work permits.
    /// </summary>
    public bool EmailsApplicants { get; init; }

    /// <summary>The other fields that the public validity check shows.</summary>
    public ImmutableArray<FieldReference> PublicFields { get; init; } = [];

    /// <summary>
    /// Returns whether the procedure issues temporary work permits (APT), which the field of the last day names. Only
    /// then do the limit of twelve months and work-in-france's emails apply, which cite the Labour Code.
    /// </summary>
    public bool IsForWorkPermits() => !HasNoDates && Ends is { } ends && NameKey.AreSame(ends.Label, EndsLabel);

    /// <summary>Returns whether the procedure's applicants are emailed about alerts with this code.</summary>
    internal bool MayEmail(AlertCode code) =>
        AlertLifecycle.EmailedAlertCodes.Contains(code)
        && (IsForWorkPermits() || (EmailsApplicants && code is not AlertCode.TooLong));
}
