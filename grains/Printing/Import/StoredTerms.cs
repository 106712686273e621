namespace Actors.Printing;

/// <summary>A member's terms, with what the imported files last stated. A difference is an edit by staff.</summary>
public sealed record StoredTerms(MemberTerms Values, MemberTerms AsImported)
{
    public static StoredTerms None { get; } = new(MemberTerms.None, MemberTerms.None);

    internal static StoredTerms Read(MemberTerms values, string? asImported) =>
        new(values, ColumnTypes.FromJsonOrNull<MemberTerms>(asImported) ?? MemberTerms.None);

    internal string? WriteAsImported() => AsImported == MemberTerms.None ? null : ColumnTypes.ToJson(AsImported);

    /// <summary>Applies what a file states.</summary>
    /// <remarks>
    /// A value follows the file if the file has changed it, so an edit by staff outlasts a repeated import. An emptied
    /// cell clears only what an import set. A block that no file set is lifted only by an answer.
    /// </remarks>
    /// <param name="stated">The file's values, and those of <see cref="AsImported"/> where it has no column.</param>
    internal StoredTerms Apply(MemberTerms stated)
    {
        var isBlockedOtherwise = Values.Monthly == 0 && AsImported.Monthly != 0;
        var values = new MemberTerms(
            isBlockedOtherwise ? 0 : Merge(Values.Monthly, AsImported.Monthly, stated.Monthly),
            Merge(Values.Daily, AsImported.Daily, stated.Daily),
            Merge(Values.Group, AsImported.Group, stated.Group),
            Merge(Values.LastDay, AsImported.LastDay, stated.LastDay)
        );
        return new(values, stated);
    }

    internal StoredTerms Block() => this with { Values = Values with { Monthly = 0 } };

    /// <summary>Gives the member the own limit that the files state, if they state one.</summary>
    internal StoredTerms Unblock() =>
        this with
        {
            Values = Values with { Monthly = AsImported.Monthly > 0 ? AsImported.Monthly : null },
        };

    /// <summary>Replaces the IDs that groups have in a plan with their stored ones.</summary>
    internal StoredTerms WithGroupIds(IReadOnlyDictionary<long, long> ids)
    {
        return new(Replace(Values), Replace(AsImported));

        MemberTerms Replace(MemberTerms terms) =>
            terms.Group < 0 ? terms with { Group = ids[terms.Group.Value] } : terms;
    }

    private static T? Merge<T>(T? stored, T? imported, T? stated)
        where T : struct
    {
        var isEdited = !Nullable.Equals(stored, imported);
        return isEdited && (stated is null || Nullable.Equals(stated, imported)) ? stored : stated;
    }
}
