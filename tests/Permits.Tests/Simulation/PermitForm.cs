namespace Actors.Permits.Tests.Simulation;

/// <summary>What staff type or import for an applicant. As JSON, it is a request to enter the permit.</summary>
internal sealed record PermitForm(
    long? Number,
    string? Reference,
    string FirstName,
    string LastName,
    DateOnly? BirthDate,
    string Email,
    DateOnly Starts,
    DateOnly Ends,
    string Purpose,
    Dictionary<string, string> Details
)
{
    public const string Header =
        "Permit number,Reference,First name,Surname,Date of birth,Email,Start date,End date,Purpose,Plate";

    public bool AllowsDuplicate { get; init; }

    public static string GetLastName(Applicant applicant) =>
        applicant switch
        {
            Applicant.Ada => "Lovelace",
            Applicant.Bob => "Kahn",
            _ => "Brown",
        };

    public static PermitForm Create(Applicant applicant, PermitTerm term, Variation variation)
    {
        var hasNumber = applicant is Applicant.Ada;
        var birthDate = new DateOnly(1990, 12, variation is Variation.OtherBirthDate ? 11 : 10);
        return new(
            hasNumber ? 500_100 : null,
            hasNumber ? null : "RP-27-042",
            $"{applicant}",
            GetLastName(applicant),
            hasNumber ? birthDate : null,
            $"{applicant}@example.{(variation is Variation.OtherEmail ? "net" : "org")}".ToLowerInvariant(),
            term.Starts,
            term.Ends,
            variation is Variation.OtherPurpose ? "Market stall" : "Parking",
            new() { ["plate"] = $"{applicant}{(variation is Variation.OtherPlate ? 2 : 1)}00".ToUpperInvariant() }
        );
    }

    public string ToRow() =>
        $"{Number},{Reference},{FirstName},{LastName},{BirthDate:O},{Email},{Starts:O},{Ends:O},{Purpose},{Details["plate"]}";
}
