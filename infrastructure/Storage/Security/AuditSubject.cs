using System.Net.Mail;

namespace Actors.Storage;

/// <summary>Something that an audit event concerns. An erasure finds events by their subjects.</summary>
/// <param name="Kind">
/// The collection that the ID belongs to, such as <c>dossiers</c>. Each value in a route is a subject, and its kind is
/// the fixed segment before it. Use that word for a record that a route can name.
/// </param>
/// <param name="Id">The ID as the event's texts spell it.</param>
/// <param name="Name">The personal name that follows the ID and a space in the event's texts, or empty.</param>
public sealed record AuditSubject(string Kind, string Id, string Name = "")
{
    internal const string ActorKind = "actor";

    /// <summary>Stands for the caller in a search, which then compares <see cref="AuditEvent.ActorId"/>.</summary>
    public static AuditSubject Actor(string id) => new(ActorKind, id);

    /// <param name="text">The address as it was typed, which can include a display name.</param>
    public static AuditSubject Email(string text) =>
        new("emails", MailAddress.TryCreate(text, out var parsed) ? parsed.Address : text.Trim());

    public bool IsActor() => Kind == ActorKind;

    /// <summary>Returns the ID and the name, as an event's texts contain them.</summary>
    public override string ToString() => Name.Length == 0 ? Id : $"{Id} {Name}";
}
