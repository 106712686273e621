namespace Actors.Mail;

/// <summary>A large number in an email.</summary>
/// <param name="Remark">The line below it, such as a comparison.</param>
public sealed record MailFigure(string Label, string Value, string Remark);
