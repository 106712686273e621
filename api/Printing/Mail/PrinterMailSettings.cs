namespace Actors.Api.Printing;

/// <summary>A personal printer's settings for printing by email.</summary>
/// <param name="To">The email address to which the member sends documents.</param>
/// <param name="From">The confirmed sender address, or null.</param>
/// <param name="Pending">The sender address that is awaiting confirmation, or null.</param>
public sealed record PrinterMailSettings(string To, string? From, string? Pending);
