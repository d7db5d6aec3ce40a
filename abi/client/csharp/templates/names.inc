{# SPDX-License-Identifier: Apache-2.0 #}
{% macro pascal(name) -%}
  {% for word in name.replace(".", "_").split("_") %}{{ word[:1] | upper }}{{ word[1:] }}{% endfor %}
{%- endmacro %}
{# The `@` lets a keyword be a name; callers do not write it. #}
{% macro parameter(name) %}@{{ name[0] }}{{ pascal(name)[1:] }}{% endmacro %}
{% macro summary(text) %}/// <summary>{{ text | trim | replace("\n", " ") | escape }}</summary>{% endmacro %}
