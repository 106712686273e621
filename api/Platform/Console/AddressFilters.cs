using Actors.Api.StaffConsole.Components;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Primitives;

namespace Actors.Api.StaffConsole;

/// <summary>
/// The filters of the current page. They are kept in its address, so that Back, a reload and a bookmark restore them.
/// A default value is left out of the address, and an invalid one reads as the default.
/// </summary>
/// <remarks>
/// Addresses end up in histories and logs. There is therefore no filter for typed text, which may name a person.
/// </remarks>
/// <param name="replaceQuery">Writes a query string to the browser's address, given the page's path.</param>
public sealed class AddressFilters(Uri address, Action<string, string> replaceQuery)
{
    private const int MinYear = 1971;
    private const int MaxYear = 2999;

    /// <summary>The user's choices. They are not validated, because that would clear a half-typed date.</summary>
    private readonly Dictionary<string, object?> _chosen = new(StringComparer.Ordinal);
    private readonly HashSet<string> _usedNames = new(StringComparer.Ordinal);
    private Dictionary<string, StringValues> _query = QueryHelpers.ParseQuery(address.Query);
    private string _path = address.AbsolutePath;
    private (string Key, string Text)? _privateText;

    /// <summary>Changes when a link or Back leads to another page or other filters.</summary>
    public int Revision { get; private set; }

    /// <summary>Reads the filters of the address to which the browser has navigated.</summary>
    public void Follow(Uri target)
    {
        var query = QueryHelpers.ParseQuery(target.Query);
        var hasOtherFilters = _usedNames.Any(name => query.GetValueOrDefault(name) != _query.GetValueOrDefault(name));
        if (target.AbsolutePath != _path || hasOtherFilters)
        {
            _chosen.Clear();
            _usedNames.Clear();
            Revision++;
        }

        _path = target.AbsolutePath;
        _query = query;
    }

    /// <summary>A choice among segments, of which the first is the default.</summary>
    public AddressFilter<string> Choice(string name, IReadOnlyList<Segment> options) =>
        Choice(name, text => options.Any(option => option.Value == text), options[0].Value);

    /// <param name="isOffered">Called at each read, so it can depend on data that loads later.</param>
    public AddressFilter<string> Choice(string name, Func<string, bool> isOffered, string fallback = "") =>
        Create(name, fallback, text => isOffered(text) ? text : fallback, value => value);

    /// <summary>A choice among the members of an enum, or null for none.</summary>
    public AddressFilter<T?> Choice<T>(string name)
        where T : struct, Enum
    {
        return Create(name, fallback: null, Parse, Format);

        static T? Parse(string text) => Enum.GetValues<T>().Cast<T?>().FirstOrDefault(value => Format(value) == text);

        static string Format(T? value) => JsonNamingPolicy.CamelCase.ConvertName($"{value}");
    }

    public AddressFilter<int> Number(string name, IEnumerable<int> offered, int fallback) =>
        Create(name, fallback, text => offered.FirstOrDefault(n => $"{n}" == text, fallback), value => $"{value}");

    public AddressFilter<bool> Flag(string name) => Create(name, fallback: false, text => text == "true", _ => "true");

    public AddressFilter<Guid?> Id(string name) =>
        Create<Guid?>(name, fallback: null, text => Guid.TryParse(text, out var id) ? id : null, id => $"{id}");

    public AddressFilter<DateOnly?> Date(string name, DateOnly? fallback = null) =>
        Create(name, fallback, text => ParseDate(text) ?? fallback, day => $"{day:O}");

    /// <summary>A date as the API writes it, or an empty string.</summary>
    public AddressFilter<string> DateText(string name) => Choice(name, text => ParseDate(text) is not null);

    /// <summary>Keeps a typed text in memory for the next page, and returns a key to put in its address.</summary>
    public string KeepPrivateText(string text)
    {
        var key = $"{Guid.NewGuid():N}";
        _privateText = (key, text);
        return key;
    }

    /// <summary>Returns null after a reload, in another tab, or once another text has been kept.</summary>
    public string? FindPrivateText(string? key) => _privateText is { } kept && kept.Key == key ? kept.Text : null;

    private static DateOnly? ParseDate(string text) =>
        Times.TryParseDate(text, out var day) && day.Year is >= MinYear and <= MaxYear ? day : null;

    private AddressFilter<T> Create<T>(string name, T fallback, Func<string, T> parse, Func<T, string> format)
    {
        _usedNames.Add(name);
        return new(Read, Write, () => replaceQuery(_path, QueryString.Create(_query).ToUriComponent()));

        T Read()
        {
            if (_chosen.TryGetValue(name, out var chosen))
            {
                return (T)chosen!;
            }

            return _query.GetValueOrDefault(name) is [{ } text] ? parse(text) : fallback;
        }

        void Write(T value)
        {
            _chosen[name] = value;
            if (EqualityComparer<T>.Default.Equals(value, fallback))
            {
                _query.Remove(name);
            }
            else
            {
                _query[name] = format(value);
            }
        }
    }
}
