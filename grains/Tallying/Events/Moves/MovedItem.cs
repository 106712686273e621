namespace Actors.Tallying.Events;

/// <summary>The kinds of thing whose times move with an event.</summary>
internal enum MovedItem
{
    Type,
    Zone,
    Certificate,
    Reader,
}
