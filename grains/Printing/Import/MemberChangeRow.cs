namespace Actors.Printing;

/// <summary>A <see cref="MemberChange"/> as it is stored in <c>print_import_change</c>.</summary>
internal sealed record MemberChangeRow(
    int Unit,
    long Member,
    string? OldSurname,
    string? OldUnion,
    string? OldStudent,
    int? OldLimit,
    string? NewSurname,
    string? NewUnion,
    string? NewStudent,
    int? NewLimit
)
{
    public const string ValueColumns =
        "old_surname, old_union, old_student, old_limit, new_surname, new_union, new_student, new_limit";

    /// <summary>Returns the change that takes this one back.</summary>
    public MemberChange Invert()
    {
        var before = OldSurname is null ? null : new NewMember(OldSurname, OldUnion, OldStudent);
        var after = NewSurname is null ? null : new NewMember(NewSurname, NewUnion, NewStudent);
        return new MemberChange(Member, after, NewLimit, before, OldLimit) { Unit = Unit };
    }
}
