namespace Actors.Webhooks;

/// <summary>An event type that tells a program which records to fetch again.</summary>
/// <typeparam name="TItem">The IDs of one record, and nothing personal. Its first member identifies the record.</typeparam>
public sealed record ChangeEventType<TItem>(string Name, LocalizableText Label) : WebhookEventType(Name, Label)
{
    public override Type DataType => typeof(RecordChanges<TItem>);

    public override bool HasOnlyIds => true;

    /// <summary>
    /// Creates the events for one write. Those of the writes of one operation (<see cref="Actor.Via"/>) are joined
    /// before they are sent.
    /// </summary>
    /// <param name="uniqueKey">Identifies the write within this type, such as a record's key and its new version.</param>
    /// <param name="campaign">The campaign of all items, if the type can be limited.</param>
    public WebhookEvent[] Create(
        string uniqueKey,
        DateTimeOffset time,
        Actor actor,
        IEnumerable<TItem> items,
        string? campaign = null
    ) =>
        [
            .. items
                .Chunk(WebhookEvent.MaxItems)
                .Select(
                    (chunk, index) =>
                        WebhookEvent.Create(
                            Name,
                            $"{uniqueKey} {index}",
                            time,
                            new RecordChanges<TItem>(actor.Kind, actor.Via, chunk)
                        ) with
                        {
                            Campaign = campaign,
                            OpenItems =
                                actor.Via is not null && chunk.Length < WebhookEvent.MaxItems ? chunk.Length : 0,
                        }
                ),
        ];
}

/// <summary>The records that have changed in the same way.</summary>
/// <param name="Actor">The kind of actor that made the change, such as a staff member or an API key.</param>
/// <param name="Via">The operation of which the change was a part, or null.</param>
/// <param name="Items">The IDs of up to 1,000 records.</param>
public sealed record RecordChanges<TItem>(ActorKind Actor, ParentOperation? Via, IReadOnlyList<TItem> Items);
