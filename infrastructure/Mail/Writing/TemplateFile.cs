using System.Text.Encodings.Web;
using System.Text.RegularExpressions;
using System.Text.Unicode;
using Fluid;
using Fluid.Values;

namespace Actors.Mail;

/// <summary>A parsed Liquid template. Values inserted into it are never interpreted as HTML or Liquid.</summary>
/// <remarks>
/// The <c>translate</c> filter translates an English text. Its arguments fill the text's placeholders, in order of
/// first appearance: <c>{{ "Hello {name}" | translate: user }}</c>.
/// </remarks>
public sealed partial class TemplateFile
{
    private const int MaxBytes = 256 * 1024;
    private const string LanguageKey = "language";
    private static readonly FluidParser s_parser = new();
#pragma warning disable RS0030 // This configures Fluid, which encodes the values in operators' templates.
    private static readonly HtmlEncoder s_htmlEncoder = HtmlEncoder.Create(UnicodeRanges.All);
#pragma warning restore RS0030

    // Operators can write loops in their templates, so limit the number of steps and the output size.
    private static readonly TemplateOptions s_options = new TemplateOptionsBuilder()
        .WithStrictVariables()
        .WithStrictFilters()
        .AddFilter("translate", TranslateAsync)
        .WithMaxSteps(1_000_000)
        .WithMaxOutputSize(4 * 1024 * 1024)
        .Build();

    private readonly string _path;
    private readonly string _source;
    private readonly int _firstLine;
    private readonly IFluidTemplate _template;

    private TemplateFile(string path, string source, int firstLine)
    {
        _path = path;
        _source = source;
        _firstLine = firstLine;
        if (!s_parser.TryParse(source, out _template!, out var error))
        {
            var position = PositionRegex().Match(error);
            var line = position.Success ? int.Parse(position.Groups["line"].Value, CultureInfo.InvariantCulture) : 1;
            throw CreateException(line, error.ReplaceLineEndings(" "));
        }
    }

    /// <exception cref="TemplateException">The file cannot be read or is not valid Liquid.</exception>
    public static TemplateFile Read(string path) => new(path, Load(path), firstLine: 1);

    /// <summary>Reads a text template that starts with a <c>Subject: …</c> line followed by a blank line.</summary>
    /// <exception cref="TemplateException">The file cannot be read, has no subject or is not valid Liquid.</exception>
    public static (TemplateFile Subject, TemplateFile Text) ReadMail(string path)
    {
        const string SubjectPrefix = "Subject:";
        var lines = Load(path).Split('\n', 3);
        var hasSubject =
            lines.Length == 3
            && lines[0].StartsWith(SubjectPrefix, StringComparison.Ordinal)
            && string.IsNullOrWhiteSpace(lines[1]);
        if (!hasSubject)
        {
            throw new TemplateException(
                $"{path}, line 1: the template must start with a 'Subject: …' line followed by a blank line."
            );
        }

        var subject = new TemplateFile(path, lines[0][SubjectPrefix.Length..].Trim(), firstLine: 1);
        var text = new TemplateFile(path, lines[2], firstLine: 3);
        return (subject, text);
    }

    /// <summary>Renders the template with the given values. The variable <c>language</c> is added.</summary>
    /// <exception cref="TemplateException">The template uses an undefined name or exceeds a limit.</exception>
    public string Render(
        IReadOnlyDictionary<string, object> values,
        Language language,
        bool isHtml,
        string? content = null
    )
    {
        var context = new TemplateContext(s_options);
        context.AmbientValues[LanguageKey] = language;
        context.SetValue(LanguageKey, language.Code);
        foreach (var (name, value) in values)
        {
            context.SetValue(name, value);
        }

        if (content is not null)
        {
            context.SetValue("content", content);
        }

        try
        {
            return _template.Render(context, isHtml ? s_htmlEncoder : NullEncoder.Default);
        }
        catch (Exception exception) when (exception is FluidException or InvalidOperationException)
        {
            throw CreateException(FindErrorLine(exception.Message), exception.Message.ReplaceLineEndings(" "));
        }
    }

    private static ValueTask<FluidValue> TranslateAsync(
        FluidValue input,
        FilterArguments arguments,
        TemplateContext context
    )
    {
        var language = (Language)context.AmbientValues[LanguageKey]!;
        var values = new object?[arguments.Count];
        for (var index = 0; index < values.Length; index++)
        {
            values[index] = arguments.At(index).ToStringValue(context);
        }

        var translation = language.L(input.ToStringValue(context), values);
        return ValueTask.FromResult<FluidValue>(StringValue.Create(translation));
    }

    private static string Load(string path)
    {
        try
        {
            return new FileInfo(path).Length <= MaxBytes
                ? File.ReadAllText(path).ReplaceLineEndings("\n")
                : throw new TemplateException($"{path} is larger than {MaxBytes / 1024} KiB.");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new TemplateException($"{path} cannot be read: {exception.Message}");
        }
    }

    /// <summary>
    /// Estimates the line on which rendering failed. The error has no line number, so this method searches the template
    /// for the name that the error message quotes.
    /// </summary>
    private int FindErrorLine(string message)
    {
        var offsets = QuotedNameRegex()
            .Matches(message)
            .Select(word => _source.IndexOf(word.Groups["word"].Value, StringComparison.Ordinal))
            .Where(offset => offset >= 0);
        return 1 + _source.AsSpan(0, offsets.FirstOrDefault()).Count('\n');
    }

    private TemplateException CreateException(int line, string reason) =>
        new($"{_path}, line {line + _firstLine - 1}: {reason}");

    [GeneratedRegex(@"\((?<line>\d+):\d+\)", RegexOptions.NonBacktracking)]
    private static partial Regex PositionRegex();

    [GeneratedRegex("'(?<word>[^']+)'", RegexOptions.NonBacktracking)]
    private static partial Regex QuotedNameRegex();
}
