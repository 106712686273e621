namespace Actors.Mail;

/// <summary>Thrown when a template is invalid. The message includes the file and line.</summary>
public sealed class TemplateException(string message) : Exception(message);
