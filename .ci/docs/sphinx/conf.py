"""The settings of the site."""

project = html_title = "Nocturne"
extensions = ["myst_parser", "sphinx.ext.autodoc", "sphinx.ext.napoleon"]
smartquotes = False
myst_heading_anchors = 6
default_role = "code"
autodoc_member_order = "bysource"
highlight_language = "text"
# Pygments knows no TLA+, and many samples are fragments. `type` is also the name of some fields.
suppress_warnings = ["misc.highlighting_failure", "ref.python"]
pygments_style = "tango"
html_theme = "furo"
html_copy_source = html_show_copyright = False
html_static_path = html_css_files = ["site.css"]


def is_listed_elsewhere(app, what, name, member, skip, options):
    """Leaves out the names that a submodule takes from `nocturne`."""
    is_submodule = app.env.current_document.autodoc_module != "nocturne"
    return skip or is_submodule and str(getattr(member, "__module__", "")).startswith("nocturne._")


def setup(app):
    app.connect("autodoc-skip-member", is_listed_elsewhere)
