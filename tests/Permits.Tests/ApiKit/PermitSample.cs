namespace Actors.ApiKit;

/// <summary>Creates sample dossiers, alerts and permits.</summary>
internal static class PermitSample
{
    public static readonly DateTimeOffset Noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    public static readonly DateOnly Day = new(2026, 3, 1);
    public static readonly DossierGroup ParisDepartment = new("75", "Paris (75)");
    public static readonly DossierGroup AinDepartment = new("01", "Ain (01)");

    /// <summary>Creates a minimal dossier with only the given values.</summary>
    public static StoredDossier CreateMinimalDossier(
        string key,
        long version = 1,
        DossierState state = DossierState.Initiated,
        DossierGroup? group = null,
        int? nextCheck = null,
        int? processed = null,
        string? source = null,
        ImmutableArray<string>? faults = null,
        ImmutableArray<PermitAlert>? alerts = null,
        Permit? permit = null
    ) =>
        new(
            new Dossier
            {
                Key = key,
                SourceId = source,
                State = state,
                Group = group ?? ParisDepartment,
                ProcessedAt = processed is { } minutes ? Noon.AddMinutes(minutes) : null,
                Faults = faults ?? [],
            },
            version,
            Noon,
            nextCheck is { } next ? Noon.AddMinutes(next) : null,
            Certificate: null,
            alerts ?? [],
            permit
        );

    /// <summary>Creates a dossier with every field set.</summary>
    public static StoredDossier CreateFullDossier(string key) =>
        new(
            new Dossier
            {
                Key = key,
                SourceId = "5d0a5b3e-" + key,
                Number = 4_001_234_567,
                State = DossierState.Closed,
                Group = ParisDepartment,
                IsIntroduction = true,
                CreatedAt = new DateTimeOffset(2026, 1, 2, 3, 4, 5, 678, TimeSpan.FromHours(1)).AddTicks(9),
                InitiatedAt = Noon.AddDays(-9),
                ReceivedAt = Noon.AddDays(-5),
                ProcessedAt = Noon.AddDays(-1),
                UpdatedAt = Noon,
                Siret = "12345678901234",
                FirstName = "Žofie",
                LastName = "漢字 😀 \"D'Arc\"\0",
                BirthDate = new DateOnly(1996, 2, 29),
                Nationality = "Côte d’Ivoire",
                Starts = new DateOnly(2026, 3, 1),
                Ends = new DateOnly(2026, 12, 31),
                Fields = [new DossierField("Métier", "Boulanger"), new DossierField("", "")],
                Messages = [new DossierMessageSequence(IsOurs: true, Noon.AddDays(-2), Noon.AddDays(-1))],
                Email = "zofie@example.org",
                Instructors = ["a@direccte.gouv.fr"],
                InstructorsHistory = ["a@direccte.gouv.fr", "b@direccte.gouv.fr"],
                Faults = ["Two fields are called \"Métier\"."],
            },
            Version: 1,
            Noon.AddTicks(3),
            Noon.AddHours(4),
            new DossierCertificate(Guid.Parse("0198a1de-52a0-7d6c-b0f6-1f7d3c9a4e55"), "permits-2026", IsStale: true),
            [CreateAlert(key, AlertCode.TooLong, closed: 5), CreateAlert(key, AlertCode.MessageAfterAcceptance)],
            CreatePermit(key, 4_001_234_567)
        );

    public static PermitAlert CreateAlert(
        string key,
        AlertCode code = AlertCode.TooLong,
        int opened = 0,
        int? closed = null,
        DossierGroup? group = null,
        AlertMail mail = AlertMail.ToSend
    ) =>
        new()
        {
            Key = key,
            Code = code,
            Group = group ?? ParisDepartment,
            OpenedAt = Noon.AddMinutes(opened),
            ClosedAt = closed is { } minutes ? Noon.AddMinutes(minutes) : null,
            CloseReason = closed is null ? null : AlertCloseReason.DatesCorrected,
            HandledAt = Noon.AddMinutes(1),
            HandledBy = "ada",
            Comment = "Called.",
            SnoozedUntil = Noon.AddDays(1),
            Mail = mail,
            MailAt = Noon.AddMinutes(2),
            State = DossierState.Closed,
            ProcessedAt = Noon.AddDays(-1),
            Instructors = "a@direccte.gouv.fr,b@direccte.gouv.fr",
        };

    public static Permit CreatePermit(string key, long number, DateOnly? ends = null) =>
        new(
            number,
            key,
            new DateOnly(1996, 2, 29),
            IsIntroduction: ends is null,
            ends?.AddMonths(-3),
            ends,
            "12345678901234",
            "Ž****",
            "D****",
            [new DossierField("Métier", "Boulanger")]
        );

    /// <summary>
    /// Serializes a record to JSON so that tests can compare it by value. Record equality compares lists by reference.
    /// </summary>
    public static string ToJson<T>(T value) => JsonSerializer.Serialize(value);
}
