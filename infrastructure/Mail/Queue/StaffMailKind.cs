namespace Actors.Mail;

/// <summary>
/// Emails that people get because of their work, and that <see cref="StaffRecipients"/> therefore stops when they
/// leave. Modules register their kinds as singletons in <c>AddSiloServices</c>.
/// </summary>
/// <param name="Role">The role whose loss also stops them, or null.</param>
public sealed record StaffMailKind(string IdPrefix, string? Role = null);
