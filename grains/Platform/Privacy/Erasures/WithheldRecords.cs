using System.Collections.Frozen;

namespace Actors.Privacy;

/// <summary>
/// The records whose erasure keeps failing, which must not be served or sent meanwhile. Each process has a copy in
/// memory, so that a scan needs no query to ask.
/// </summary>
public sealed class WithheldRecords
{
    private volatile FrozenSet<(string Kind, string Id)> _ids = FrozenSet<(string Kind, string Id)>.Empty;
    private volatile FrozenSet<GrainId> _grains = FrozenSet<GrainId>.Empty;

    /// <param name="id">The ID of a record, or of a <see cref="WithheldPart"/>.</param>
    public bool Contains(string kind, string id) => _ids.Contains((kind, id));

    /// <inheritdoc cref="Contains(string, string)"/>
    public bool Contains(string kind, Guid id) => _ids.Count > 0 && Contains(kind, id.ToString());

    internal bool Contains(GrainId grain) => _grains.Contains(grain);

    internal void Replace(IEnumerable<(string Kind, string Id)> ids, IEnumerable<GrainId> grains)
    {
        _ids = ids.ToFrozenSet();
        _grains = grains.ToFrozenSet();
    }
}
