namespace Actors.Permits;

/// <summary>The kinds of entries in a permit's history.</summary>
public static class PermitChangeKinds
{
    internal const string Issued = "issued";
    internal const string Corrected = "corrected";
    internal const string Renewed = "renewed";
    internal const string TermChanged = "termChanged";
    internal const string TermRemoved = "termRemoved";
    internal const string HolderChanged = "holderChanged";
    internal const string SheetReplaced = "sheetReplaced";
    internal const string Withdrawn = "withdrawn";
    internal const string Reinstated = "reinstated";
    internal const string Ended = "ended";
    internal const string Detached = "detached";
    internal const string QrCodeIssued = "qrCodeIssued";
    internal const string SheetEmailed = "sheetEmailed";
    internal const string WithdrawalEmailed = "withdrawalEmailed";
    internal const string EmailRecalled = "emailRecalled";
    internal const string EmailFailed = "emailFailed";

    public static HistoryVocabulary Vocabulary { get; } =
        new(
            new Dictionary<string, LocalizableText>(StringComparer.Ordinal)
            {
                [Issued] = Translatable("Permit issued"),
                [Corrected] = Translatable("Permit corrected"),
                [Renewed] = Translatable("Permit renewed"),
                [TermChanged] = Translatable("Dates changed"),
                [TermRemoved] = Translatable("Term removed"),
                [HolderChanged] = Translatable("Given to a new holder"),
                [SheetReplaced] = Translatable("Sheet replaced"),
                [Withdrawn] = Translatable("Permit withdrawn"),
                [Reinstated] = Translatable("Permit reinstated"),
                [Ended] = Translatable("The dossier no longer grants the permit"),
                [Detached] = Translatable("Kept without its dossier source"),
                [QrCodeIssued] = Translatable("QR code issued for scanners"),
                [SheetEmailed] = Translatable("Sheet emailed to the holder"),
                [WithdrawalEmailed] = Translatable("Withdrawal emailed to the holder"),
                [EmailRecalled] = Translatable("Email not sent, because the permit changed while it waited"),
                [EmailFailed] = Translatable("The email to the holder failed"),
            },
            new Dictionary<string, LocalizableText>(StringComparer.Ordinal)
            {
                ["firstName"] = Translatable("First name"),
                ["lastName"] = Translatable("Last name"),
                ["birthDate"] = Translatable("Date of birth"),
                ["email"] = Translatable("Email"),
                ["locale"] = Translatable("Preferred language"),
                ["purpose"] = Translatable("Purpose of the permit"),
                ["fields"] = Translatable("Other fields of the form"),
                ["kind"] = Translatable("Kind of permit"),
                ["siret"] = Translatable("SIRET number"),
                ["reference"] = Translatable("Internal reference"),
                ["details"] = Translatable("Extra details"),
            }
        );
}
