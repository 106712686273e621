namespace Actors.Printing;

/// <summary>A member's terms, with what the imported files last stated. A difference is an edit by staff.</summary>
public sealed record StoredTerms(MemberTerms Values, MemberTerms AsImported)
{
    public static StoredTerms None { get; } = new(MemberTerms.None, MemberTerms.None);

    /// <summary>The block that an import set, or null if there is none or staff have set the limit since.</summary>
    public ImportedBlock? ImportedBlock { get; init; }

    internal static StoredTerms Read(MemberTerms values, string? asImported) =>
        ColumnTypes.FromJsonOrNull<ImportedJson>(asImported) is { } json
            ? new(values, new(json.Monthly, json.Daily, json.Group, json.LastDay)) { ImportedBlock = json.Block }
            : new(values, MemberTerms.None);

    internal string? WriteAsImported() =>
        AsImported == MemberTerms.None && ImportedBlock is null
            ? null
            : ColumnTypes.ToJson(
                new ImportedJson(
                    AsImported.Monthly,
                    AsImported.Daily,
                    AsImported.Group,
                    AsImported.LastDay,
                    ImportedBlock
                )
            );

    /// <summary>Applies what a file states.</summary>
    /// <remarks>
    /// A value follows the file if the file has changed it, so an edit by staff outlasts a repeated import. An emptied
    /// cell clears only what an import set. A block that no import set is lifted only by an answer.
    /// </remarks>
    /// <param name="stated">The file's values, and those of <see cref="AsImported"/> where it has no column.</param>
    internal StoredTerms Apply(MemberTerms stated)
    {
        var monthly = Values.Monthly == 0 && ImportedBlock is { } block ? block.ReplacedLimit : Values.Monthly;
        var isBlockedOtherwise = monthly == 0 && AsImported.Monthly != 0;
        var values = new MemberTerms(
            isBlockedOtherwise ? 0 : Merge(monthly, AsImported.Monthly, stated.Monthly),
            Merge(Values.Daily, AsImported.Daily, stated.Daily),
            Merge(Values.Group, AsImported.Group, stated.Group),
            Merge(Values.LastDay, AsImported.LastDay, stated.LastDay)
        );
        return new(values, stated);
    }

    internal StoredTerms Block() =>
        this with
        {
            Values = Values with { Monthly = 0 },
            ImportedBlock = new(Values.Monthly),
        };

    /// <summary>Gives the member the own limit that the files state, if they state one.</summary>
    internal StoredTerms Unblock() =>
        this with
        {
            Values = Values with { Monthly = AsImported.Monthly > 0 ? AsImported.Monthly : null },
        };

    /// <summary>Replaces the IDs that groups have in a plan with their stored ones.</summary>
    internal StoredTerms WithGroupIds(IReadOnlyDictionary<long, long> ids)
    {
        return this with { Values = Replace(Values), AsImported = Replace(AsImported) };

        MemberTerms Replace(MemberTerms terms) =>
            terms.Group < 0 ? terms with { Group = ids[terms.Group.Value] } : terms;
    }

    private static T? Merge<T>(T? stored, T? imported, T? stated)
        where T : struct
    {
        var isEdited = !Nullable.Equals(stored, imported);
        return isEdited && (stated is null || Nullable.Equals(stated, imported)) ? stored : stated;
    }

    private sealed record ImportedJson(int? Monthly, int? Daily, long? Group, DateOnly? LastDay, ImportedBlock? Block);
}
