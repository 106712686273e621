namespace Actors.Mail;

/// <summary>A large number in an email.</summary>
/// <param name="Remarks">The short lines below it, such as a comparison.</param>
public sealed record MailFigure(string Label, string Value, ImmutableArray<string> Remarks);
