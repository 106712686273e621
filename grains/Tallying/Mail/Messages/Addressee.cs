namespace Actors.Tallying.Mail;

/// <summary>A ticket in the audience of a message.</summary>
/// <param name="Address">See <see cref="Holder.Recipient"/>.</param>
public sealed record Addressee(Guid Certificate, string Address)
{
    /// <inheritdoc cref="Recipients.GetKey"/>
    public string Recipient { get; } = Recipients.GetKey(Address);
}
