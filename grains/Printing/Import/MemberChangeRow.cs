namespace Actors.Printing;

/// <summary>A <see cref="MemberChange"/> as it is stored in <c>print_import_change</c>.</summary>
internal sealed record MemberChangeRow(
    int Unit,
    long Member,
    string? OldSurname,
    string? OldUnion,
    string? OldStudent,
    int? OldLimit,
    int? OldDailyLimit,
    long? OldGroup,
    DateOnly? OldLastDay,
    string? OldAsImported,
    string? NewSurname,
    string? NewUnion,
    string? NewStudent,
    int? NewLimit,
    int? NewDailyLimit,
    long? NewGroup,
    DateOnly? NewLastDay,
    string? NewAsImported
)
{
    public const string ValueColumns = """
        old_surname, old_union, old_student, old_limit, old_daily_limit, old_group, old_last_day, old_as_imported,
        new_surname, new_union, new_student, new_limit, new_daily_limit, new_group, new_last_day, new_as_imported
        """;

    /// <summary>Returns the change that takes this one back.</summary>
    public MemberChange Invert()
    {
        var before = OldSurname is null ? null : new NewMember(OldSurname, OldUnion, OldStudent);
        var after = NewSurname is null ? null : new NewMember(NewSurname, NewUnion, NewStudent);
        var termsBefore = StoredTerms.Read(new(OldLimit, OldDailyLimit, OldGroup, OldLastDay), OldAsImported);
        var termsAfter = StoredTerms.Read(new(NewLimit, NewDailyLimit, NewGroup, NewLastDay), NewAsImported);
        return new MemberChange(Member, after, termsAfter, before, termsBefore) { Unit = Unit };
    }
}
