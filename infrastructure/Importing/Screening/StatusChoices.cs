namespace Actors.Importing;

/// <summary>The answers to the question of what a status value means.</summary>
public sealed record StatusChoices(IReadOnlyList<ImportChoice> All)
{
    public const string Valid = "valid";
    public const string OnHold = "onHold";
    public const string Invalid = "invalid";

    /// <summary>The answer for a whole column whose values decide nothing.</summary>
    public const string NotAStatus = "ignore";

    public static StatusChoices ForTickets { get; } =
        new([
            new ImportChoice(Valid, Translatable("Gets a ticket")),
            new ImportChoice(OnHold, Translatable("No ticket yet")),
            new ImportChoice(Invalid, Translatable("No ticket")),
        ]);

    public static StatusChoices ForMembers { get; } =
        new([
            new ImportChoice(Valid, Translatable("Import these rows")),
            new ImportChoice(Invalid, Translatable("Leave these rows out")),
        ]);

    public static RowStatus ToStatus(string? answer) =>
        answer switch
        {
            Valid => RowStatus.Valid,
            OnHold => RowStatus.OnHold,
            Invalid => RowStatus.Cancelled,
            _ => RowStatus.Undecided,
        };

    public string? ToAnswer(RowStatus? status) =>
        status switch
        {
            null => null,
            RowStatus.Valid => Valid,
            RowStatus.OnHold when All.Any(choice => choice.Value == OnHold) => OnHold,
            _ => Invalid,
        };
}
