using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Reads the metadata that rows give their tickets, other than the parts of the name.</summary>
internal sealed class MetadataColumns(ImportTable table)
{
    private static readonly string[] s_standardKeys =
    [
        HolderKeys.Email,
        TicketKeys.Reference,
        HolderKeys.Company,
        HolderKeys.LatinName,
    ];

    private readonly (int Column, string Key)[] _extraColumns = ListExtraColumns(table);

    /// <param name="email">The attendee's own address, if it is valid.</param>
    public ImmutableArray<TextPair> Read(RowCells cells, string email)
    {
        var metadata = new List<TextPair>(s_standardKeys.Length + _extraColumns.Length);
        AddUnlessEmpty(HolderKeys.Email, email);
        AddUnlessEmpty(TicketKeys.Reference, cells.Read(AttendeeFields.TicketNumber));
        AddUnlessEmpty(HolderKeys.Company, cells.Read(AttendeeFields.Company));
        AddUnlessEmpty(HolderKeys.LatinName, cells.Read(AttendeeFields.LatinName));
        foreach (var (column, key) in _extraColumns)
        {
            metadata.Add(new(key, cells.Read(column)));
        }

        return [.. metadata];

        void AddUnlessEmpty(string key, string value)
        {
            if (value.Length > 0)
            {
                metadata.Add(new(key, value));
            }
        }
    }

    private static (int Column, string Key)[] ListExtraColumns(ImportTable table)
    {
        var used = table.Columns.Where(pair => !pair.Key.SharesColumn).Select(pair => pair.Value);
        return
        [
            .. table
                .MetadataColumns.Except(used)
                .Select(column => (Column: column, Key: AttendeeFields.GetMetadataKey(table, column)))
                .ExceptBy(s_standardKeys, extra => extra.Key, StringComparer.Ordinal),
        ];
    }
}
